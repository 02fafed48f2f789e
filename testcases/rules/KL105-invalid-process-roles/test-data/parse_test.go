package shop

func TestParse(t *testing.T) { parse(t, "testdata/bad-role.yml") }

module example.org/c

go 1.24

require github.com/Shopify/sarama v1.27.2

const config = require("./config");
const routes = require("./routes");

const producer = require("./producer");

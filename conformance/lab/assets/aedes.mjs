// Starts the aedes that is installed beside this file: node aedes.mjs PORT
import { createServer } from "node:net";
import process from "node:process";
import * as aedes from "aedes";

// Before 1.0 the class was the default export.
const Aedes = aedes.Aedes ?? Reflect.get(aedes, "default");
const broker = await Aedes.createBroker();
createServer({ noDelay: true }, broker.handle).listen(Number(process.argv[2]), "127.0.0.1");

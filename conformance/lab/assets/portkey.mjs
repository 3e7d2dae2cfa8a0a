// Is loaded before Portkey's gateway, which has no setting for its address and takes its upstream from a header of each request.
import http from "node:http";
import process from "node:process";

const listen = http.Server.prototype.listen;

/**
 * @this {http.Server}
 * @param {any[]} given
 */
http.Server.prototype.listen = function (...given) {
  this.prependListener("request", (request) => request.rawHeaders.push("x-portkey-custom-host", process.env.UPSTREAM ?? ""));
  const ready = given.find((argument) => typeof argument === "function");
  return listen.call(this, { port: given[0], host: "127.0.0.1" }, ready);
};

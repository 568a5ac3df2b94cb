// Stands for Node's `assert` in hash.js. The package for browsers is many times as large as that.
module.exports = (isTrue) => {
    if (!isTrue) throw new Error("An assertion of hash.js has failed.");
};

extension String {
    /// Calls `body` with the string's UTF-8 bytes. Only a string from Objective-C is copied for that.
    /// Iterating over a view of the string would take far more code in WebAssembly.
    func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        var text = self
        return text.withUTF8(body)
    }
}

extension [String] {
    /// `a`, `a and b`, or `a, b and c`. Of a long list only the beginning.
    package var listed: String {
        let countMax = 12
        if count > countMax {
            return "\(prefix(countMax).joined(separator: ", ")) and \(count - countMax) more"
        }
        guard count > 1, let last else { return first ?? "" }
        return "\(dropLast().joined(separator: ", ")) and \(last)"
    }
}

fn main() {
    faultline_content::build_family();
}

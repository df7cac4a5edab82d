fn main() {
    faultline_content::pack_catalogue();
}

#parse('word/word/footer.xml')

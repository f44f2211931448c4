#set($running = $paper.firstHeader())##
#parse('word/running-header.xml')

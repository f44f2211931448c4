#set($running = $paper.styleOrPlain().header())##
#parse('word/running-header.xml')

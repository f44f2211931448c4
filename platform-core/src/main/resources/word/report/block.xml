## One ReportBlock. In the context: block, and the style ids heading and minor.
#set($passage = $block.passage())
#set($kind = $block.kind())
#if($kind == 'Chapter' && $passage.numbered())
<w:p><w:pPr>#flow('Heading1' true $block.id())</w:pPr><w:bookmarkStart w:id="$foreach.index" w:name="_Toc$block.id()"/>#run($block.number().concat($block.title()) false)<w:bookmarkEnd w:id="$foreach.index"/></w:p>
#elseif($kind == 'Chapter')
#paragraph('Unnumbered' true $block.id() $block.title())
#elseif($kind == 'Heading')
#paragraph($heading true $block.id() $block.title())
#elseif($kind == 'Contents')
#paragraph($heading true $block.id() 'Contents')
#foreach($chapter in $report.contents())
<w:p><w:pPr>#flow('TOC1' $foreach.hasNext '')</w:pPr>#if($foreach.first)#startField('TOC \o "1-1" \h \z')#end
<w:hyperlink w:anchor="_Toc$chapter.id()">#run($chapter.number() true)#run($chapter.title() false)<w:r><w:tab/></w:r>#startField("PAGEREF _Toc$chapter.id() \h")<w:r><w:t>$report.page($chapter)</w:t></w:r>#field('end')</w:hyperlink>
#if($foreach.last)#field('end')#end</w:p>
#end
#elseif($kind == 'Words')
#paragraph($report.textStyle($block) $block.keepWithNext() $block.id() $passage.text())
#elseif($kind == 'RunIn')
<w:p><w:pPr>#flow($report.textStyle($block) $block.keepWithNext() $block.id())</w:pPr>#if($passage.before() != '')#run($passage.before() false)#end#run($passage.bold() true)#run($passage.rest() false)</w:p>
#elseif($kind == 'Verdict')
<w:p><w:pPr>#flow('Lead' $block.keepWithNext() $block.id())#indent()</w:pPr>#run($passage.text() true)#if($passage.detail() != '')<w:r><w:br/></w:r>#run($passage.detail() false)#end</w:p>
#elseif($kind == 'ClosingNote')
<w:p><w:pPr>#flow('Note' false $block.id())<w:pBdr><w:top w:val="single" w:sz="4" w:space="5" w:color="CFD4D8"/></w:pBdr></w:pPr>#run($passage.text().bold() true)#run($passage.text().rest() false)</w:p>
#elseif($kind == 'Numbered')
#foreach($item in $lists.add($passage.plain()))
#set($runIn = $passage.items().get($foreach.index))
<w:p><w:pPr>#flow('ListParagraph' false '')<w:numPr><w:ilvl w:val="0"/><w:numId w:val="$item.numbering()"/></w:numPr>#listIndent(0)</w:pPr>#run($runIn.bold() true)#run($runIn.rest() false)</w:p>
#end
#elseif($kind == 'Labelled')
#parse('word/report/labelled.xml')
#elseif($kind == 'Facts')
#parse('word/report/facts.xml')
#elseif($kind == 'StatusTable')
#parse('word/report/status-table.xml')
#elseif($kind == 'Answer')
#paragraph($minor true $block.id() $passage.question())
#if($passage.text() != '')#paragraph($report.textStyle($block) false '' $passage.text())#end
#elseif($kind == 'Subheading')
#paragraph($minor true $block.id() $passage.text())
#elseif($kind == 'Items')
#foreach($item in $lists.add($passage))
<w:p><w:pPr>#if($foreach.first)#flow('ListParagraph' false $block.id())#else#flow('ListParagraph' false '')#end<w:numPr><w:ilvl w:val="$item.depth()"/><w:numId w:val="$item.numbering()"/></w:numPr>#listIndent($item.depth())</w:pPr>#run($item.text() false)</w:p>
#end
#elseif($kind == 'Points')
#foreach($point in $passage.texts())<w:p><w:pPr>#if($foreach.first)#flow('ListBullet' false $block.id())#else#flow('ListBullet' false '')#end#listIndent(0)</w:pPr>#run($point false)</w:p>#end
#elseif($kind == 'Picture')
#set($image = $report.picture($block))
<w:p><w:pPr>#flow($report.textStyle($block) false $block.id())</w:pPr>#parse('word/image.xml')</w:p>
#elseif($kind == 'KeyFigures')
#gapStartingPage($block.id())
#foreach($figures in $passage.rows())
#set($widths = $report.equalWidths($figures.size()))
<w:tbl>#grid($widths 160 200)<w:tr><w:trPr><w:cantSplit/></w:trPr>
#foreach($figure in $figures)
<w:tc><w:tcPr><w:tcW w:w="$widths.get(0)" w:type="dxa"/>#if(!$foreach.first)<w:tcBorders>#rule('left' 48 'FFFFFF')</w:tcBorders>#end#fill('EAF1F7')</w:tcPr>#paragraph('KeyFigure' false '' $figure.value())#paragraph('Normal' false '' $figure.caption())</w:tc>
#end
</w:tr></w:tbl>#gap()
#end
#elseif($kind == 'Panel')
#gapStartingPage($block.id())
<w:tbl>#grid([9866] 160 283)<w:tr>#if($block.isShort())<w:trPr><w:cantSplit/></w:trPr>#end<w:tc><w:tcPr><w:tcW w:w="9866" w:type="dxa"/><w:tcBorders>#rule('left' 34 '0F385C')</w:tcBorders>#fill('EAF1F7')</w:tcPr>
#if($passage.title() != '')
<w:p><w:pPr><w:pStyle w:val="$minor"/><w:keepNext w:val="0"/><w:spacing w:before="0"/></w:pPr>#run($passage.title() false)<w:r><w:rPr><w:b w:val="0"/><w:color w:val="505A5F"/><w:sz w:val="19"/></w:rPr><w:t xml:space="preserve">  $passage.detail()</w:t></w:r></w:p>
#elseif($passage.detail() != '')
#paragraph('Note' false '' $passage.detail())
#end
#foreach($block in $block.children())#parse('word/report/block.xml')#end
#join()</w:tc></w:tr></w:tbl>#gap()
#elseif($kind == 'Bars')
## A bar is a shaded tab, so dragging its tab stop changes its length.
#foreach($bar in $passage.bars())
#@tablePart($block.rowId($foreach.index) $foreach.first)#grid([4144, 5722] 0 0 $passage.name())#end
#set($together = $block.isShort() && $foreach.hasNext)
#set($length = $passage.percent($bar) * 57)
<w:tr><w:trPr><w:cantSplit/></w:trPr><w:tc><w:tcPr><w:tcW w:w="4144" w:type="dxa"/></w:tcPr><w:p><w:pPr>#flow('Bar' $together '')<w:ind w:right="160"/></w:pPr>#run($bar.label() false)</w:p></w:tc>
<w:tc><w:tcPr><w:tcW w:w="5722" w:type="dxa"/><w:vAlign w:val="center"/></w:tcPr><w:p><w:pPr>#flow('Bar' $together '')<w:tabs><w:tab w:val="left" w:pos="$length"/></w:tabs></w:pPr>
#if($length > 0)<w:r><w:rPr><w:sz w:val="26"/>#if($bar.emphasised())#fill('0F385C')#elseif($report.style().hasRedBars())#fill('B4260F')#else#fill('8EB8DC')#end</w:rPr><w:tab/></w:r>#end#run('  ' false)#run($bar.text() true)</w:p></w:tc></w:tr>
#end
</w:tbl>#gap()
#elseif($kind == 'Table')
#parse('word/report/table.xml')
#elseif($kind == 'Urgent')
<w:p><w:pPr>#flow($report.textStyle($block) false $block.id())</w:pPr>#coloured($passage.text() 'B4260F' true)</w:p>
#else
<w:p><w:pPr>#flow($kind $block.keepWithNext() $block.id())#indent()</w:pPr>#run($passage.text() false)</w:p>
#end

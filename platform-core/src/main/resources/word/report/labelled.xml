## The Labelled passage of the block in the context, as a table without borders.
#if($block.ruled())<w:p><w:pPr><w:pStyle w:val="Gap"/><w:keepNext/><w:pBdr>#rule('top' 4 'CFD4D8')</w:pBdr></w:pPr></w:p>#end
<w:tbl>#grid($report.labelledWidths($block) 0 0 $passage.heading())
#if($passage.heading() != '')
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr><w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="$heading"/></w:pPr>#run($passage.heading() false)#aside('  ' '505A5F')#aside($passage.detail() '505A5F')</w:p></w:tc></w:tr>
#end
#foreach($labelledRow in $passage.rows())
<w:tr>#if($block.isShortRow($foreach.index))<w:trPr><w:cantSplit/></w:trPr>#end
<w:tc><w:tcPr><w:tcW w:w="$report.labelledWidths($block).get(0)" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Label"/><w:spacing #if($labelledRow.isMain())w:before="120" #{end}w:after="100"/></w:pPr>
#if($labelledRow.bold())<w:r><w:rPr><w:b/><w:sz w:val="20"/></w:rPr>#words($labelledRow.label())</w:r>#else#run($labelledRow.label() false)#end
#if($labelledRow.urgent())#if($labelledRow.label() != '')<w:r><w:br/></w:r>#end#coloured($labelledRow.note() 'B4260F' true)#else#noteBelow($labelledRow.label() $labelledRow.note() '505A5F')#end</w:p></w:tc>
<w:tc><w:tcPr><w:tcW w:w="$report.labelledWidths($block).get(1)" w:type="dxa"/></w:tcPr>
#foreach($block in $block.inRow($foreach.index))#parse('word/report/block.xml')#end
#join()</w:tc></w:tr>
#end
</w:tbl>#join()

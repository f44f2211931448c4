#macro(band $height $colour)<w:tr><w:trPr><w:trHeight w:val="$height" w:hRule="exact"/></w:trPr><w:tc><w:tcPr><w:tcW w:w="11906" w:type="dxa"/>#fill($colour)</w:tcPr>$bodyContent</w:tc></w:tr>#end
#set($cover = $report.style().cover().get())
#set($sizes = $report.coverSizes())
#set($small = $sizes.foot() * 5 / 6)
<w:tbl>#grid([11906] 0 1247)
#@band(1360 '0F385C')#paragraph('CoverMarking' false '' $paper.marking())#end
#@band(4420 '0F385C')#owner($sizes.name())#end
#@band(5790 '0F385C')
#sized('Title' $sizes.title() $paper.title())
#if($report.style().subtitle() != '')#sized('Subtitle' $sizes.title() $report.style().subtitle())#end
#sized('Strapline' $sizes.strapline() $cover.strapline())
#end
#@band(450 '8EB8DC')#gap()#end
#@band(700 'FFFFFF')#gap()#end
#@band(3700 'FFFFFF')
#foreach($partner in $cover.partners())#sized('Partner' $sizes.foot() $partner)#end
#foreach($note in $cover.notes())#if($foreach.first)#sized('CoverDates' $sizes.foot() $note)#else#sized('CoverNote' $small $note)#end#end
#gap()
#end
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="Gap"/><w:sectPr><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="0" w:right="0" w:bottom="0" w:left="0" w:header="0" w:footer="0" w:gutter="0"/></w:sectPr></w:pPr></w:p>

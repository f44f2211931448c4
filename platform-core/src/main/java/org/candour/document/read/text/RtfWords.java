package org.candour.document.read.text;

import java.util.regex.Pattern;

/** The control words of rich text that do not change what the text says or whether it is seen. */
final class RtfWords {
  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              // weight, case, underlines, relief and borders
              "b|i|caps|scaps|outl|shad|embo|impr|ul.*|acc.*|kerning|expnd|updnprop|animtext|chbrdr|brdr.*|brsp|box",
              // languages, direction and the fonts of other scripts
              "a?lang.*|noproof|ltr.*|rtl(ch|par|mark|sect|gutter)|loch|hich|dbch|fcs|a(f|fs|b|i|caps|cf|ul)|cgrid|zw.*",
              // paragraphs and lists
              "q[lrcjdkt]|cu[flr]i|rin?|lis[ab]|s[ab]auto|slmult|keepn?|(no)?widctlpar|widowctrl|hyph.*",
              "t[xb]|tq.*|tl.*|pagebb|contextualspace|adjustright|asp(alpha|num)|fa(auto|hang|center|roman|var|fixed)",
              "noline|nocwrap|nowwrap|nooverflow|nosnaplinegrid|indmirror|ilvl|jclisttab|pn.*|lbr|soft.*",
              // frames that text flows around
              "wrap.*|nowrap|p[hv](mrg|pg|col|para)|pos(neg)?[xy].*|abs(lock|noovrlp)|dxfrtext|dfrmtxt[xy]|dropcap.*|frmtx.*",
              // the layout of tables, and table styles, whose effect is also stored in each cell
              "tr(gaph|q.|hdr|keep.*|autofit|brdr.|fts.*|wWidth.*|pad.*|spd.*|auth|date|c[bf]pat|pat|shdng)",
              "cl(brdr.|vertal.|tx.*|ftsWidth|wWidth|pad.*|sp.*|NoWrap|FitText|hidemark|v?mgf|mrg|.*raw.*|dgl.)",
              "tbl.*|irow(band)?|lastrow|y?ts.*|tpos.*|tp[hv].*|tdfrmtxt.*|tabsnoovrlp",
              // sections, pages and the numbering of notes
              "sect.+|sbk.*|pg.*|marg.*|paper[wh]|gutter.*|col(s|sx|no|sr|w)|line.+|(head|foot)ery|titlepg",
              "lndscpsxn|landscape|facingp|endnhere|vertal.|binf?sxn|psz|stextflow|s?a?ftn.*|chftn.*|chatn|chpgn",
              // records of editing, and settings
              ".*rsid.*|(rev|cr|pr|sr)(auth|dttm|date).*|mv(auth|date)|ipgp|fld(dirty|edit|lock|priv)",
              "webhidden|spv|view.*|deftab|pardeftab|pardirnatural|partightenfactor|htmlrtf|shp.+|ff.+"));

  /** Groups that are not displayed, or that repeat their neighbour for older programs. */
  private static final Pattern NOT_DISPLAYED =
      Pattern.compile(
          String.join(
              "|",
              "info|generator|userprops|docvar|template|(rev|rsid|file|pgp|pgdsc|xmlns|protuser)tbl|pgdscno|hyphen",
              "list(override)?table|pn|pnseclvl|themedata|colorschememapping|latentstyles|datastore|defpap",
              "(bkmk|prot|atrf|mv[ft]m)(start|end)|atn.*|xml(open|close)|xe|tc|datafield|m?htmltag|fly.*",
              "a?ftn(sepc?|cn)|nonshppict|nonesttables|shprslt|old[cpts]props|panose|falt|fname|mmathPr|hsv|svb",
              "ff(name|deftext|format|helptext|stattext|entrymcr|exitmcr)"));

  private RtfWords() {}

  static boolean isHarmless(String word) {
    return HARMLESS.matcher(word).matches();
  }

  static boolean isNotDisplayed(String group) {
    return NOT_DISPLAYED.matcher(group).matches();
  }
}

package org.candour.document.write.pdf;

import com.openhtmltopdf.extend.FSTextBreaker;
import java.text.BreakIterator;

/**
 * Lets a line end after a space, or after a dash or slash that a letter follows. The library's own
 * rule also splits "9:30am", "Panel’s" and a case's reference.
 */
final class LineBreaker implements FSTextBreaker {
  private static final String SPACES = " \t\n\u200b";
  private static final String JOINERS = "-–—/";

  private String text = "";
  private int position;

  @Override
  public void setText(String newText) {
    text = newText;
    position = 0;
  }

  @Override
  public int next() {
    if (position == text.length()) {
      return BreakIterator.DONE;
    }
    do {
      position++;
    } while (position < text.length() && !mayBreakBefore(position));
    return position;
  }

  private boolean mayBreakBefore(int index) {
    char before = text.charAt(index - 1);
    char after = text.charAt(index);
    return SPACES.indexOf(before) >= 0
        ? after != ' '
        : JOINERS.indexOf(before) >= 0 && Character.isLetter(after);
  }
}

package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the parts of a booklet that are too short to have a page to themselves. */
public final class SharedPages {
  private static final int MAX_PARAGRAPHS = 4;
  private static final int MAX_CHARACTERS = 320;

  /** This many short parts still leave room for the next one to start. */
  private static final int MAX_IN_A_ROW = 3;

  private SharedPages() {}

  public static List<Booklet.Part> in(List<Booklet.Part> parts) {
    List<Booklet.Part> laidOut = new ArrayList<>();
    int inARow = 0;
    for (int i = 0; i < parts.size(); i++) {
      Booklet.Part part = parts.get(i);
      boolean runsOn =
          inARow < MAX_IN_A_ROW
              && i + 1 < parts.size()
              && part.group().equals(parts.get(i + 1).group())
              && isShort(part)
              && text(parts.get(i + 1)).isPresent();
      inARow = runsOn ? inARow + 1 : 0;
      laidOut.add(part.runningOn(runsOn));
    }
    return laidOut;
  }

  private static boolean isShort(Booklet.Part part) {
    return text(part)
        .map(PrintSize::of)
        .filter(
            size ->
                size.rows() == 0
                    && size.cells() <= MAX_PARAGRAPHS
                    && size.characters() + part.title().length() + part.from().length()
                        <= MAX_CHARACTERS)
        .isPresent();
  }

  private static Optional<List<Passage>> text(Booklet.Part part) {
    return part.body() instanceof Booklet.Body.Written written
            && written.passages().stream().noneMatch(Passage.Picture.class::isInstance)
        ? Optional.of(written.passages())
        : Optional.empty();
  }
}

package org.candour.application.common.sections;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;

/**
 * A report made of headed sections: a review's, a period's or an audit's. Pages, Word and PDF all
 * show the same passages.
 *
 * @param introduction the paragraphs before the first heading
 */
public record SectionedDocument(String title, List<String> introduction, List<Section> sections) {

  public static final String SENSITIVE = "OFFICIAL-SENSITIVE";

  /** The placeholder that a draft prints for a required section that is still empty. */
  public static final String UNWRITTEN = "[The text of this section has not been written.]";

  public SectionedDocument {
    introduction = List.copyOf(introduction);
    sections = List.copyOf(sections);
  }

  /** A heading and what is under it. */
  public record Section(String id, String heading, List<Passage> passages) {

    public Section {
      passages = List.copyOf(passages);
    }

    /** Starts a section that has nothing under its heading. */
    public static Section headed(String id, String heading) {
      return new Section(id, heading, List.of());
    }

    public Section with(List<? extends Passage> more) {
      return new Section(
          id, heading, Stream.<Passage>concat(passages.stream(), more.stream()).toList());
    }

    public Section withText(ReportText text) {
      return with(text.passages());
    }

    /** Says this if there is nothing under the heading. */
    public Section orElse(String placeholder) {
      return passages.isEmpty() ? with(List.of(new Passage.Words(placeholder))) : this;
    }
  }

  /**
   * Rolls back a save that is based on an earlier revision of its section, so that it cannot
   * overwrite a colleague's text.
   *
   * @param current the report as it is now, which the caller gets in {@link Outcome.Changed}
   */
  public static <T> void requireRevision(long latest, long basedOn, Supplier<T> current) {
    if (latest != basedOn) {
      throw new RollbackException(new Outcome.Changed<>(current.get()));
    }
  }

  /** Lays it out for Word and PDF. */
  public GeneratedPaper toPaper(
      String marking, String fileName, boolean draft, Letterhead letterhead) {
    List<Passage> passages = new ArrayList<>();
    introduction.forEach(text -> passages.add(new Passage.Words(text)));
    for (Section section : sections) {
      passages.add(new Passage.Heading(section.heading()));
      passages.addAll(section.passages());
    }
    return paper(title, passages, marking, fileName, draft, letterhead);
  }

  /** Returns a report's paper. A draft is always sensitive, and says so on every page. */
  public static GeneratedPaper paper(
      String title,
      List<Passage> passages,
      String marking,
      String fileName,
      boolean draft,
      Letterhead letterhead) {
    return new GeneratedPaper(
        title,
        draft ? SENSITIVE + " - DRAFT" : marking,
        FittedTables.in(passages),
        draft ? fileName + " (draft)" : fileName,
        Optional.of(letterhead),
        List.of());
  }
}

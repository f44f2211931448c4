package org.candour.web.common.sections;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.sections.SectionGap;
import org.candour.domain.rule.Reason;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeCard;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.FieldError;

/**
 * View model of the section editor: an outline, one section and the sources that it can quote.
 *
 * @param destinations other pages that a button leads to after saving, by the button's value
 */
public record SectionEditor(
    String reportUrl,
    List<Entry> outline,
    Open section,
    List<Source> sources,
    Map<String, String> destinations,
    ChallengeList challenges,
    Optional<RecommendationFields> recommendations) {

  /** The value of the button that opens the next section that is left. */
  static final String NEXT = "next";

  private static final String SECTION = "section-";

  public SectionEditor(
      String reportUrl,
      List<Entry> outline,
      Open section,
      List<Source> sources,
      Map<String, String> destinations) {
    this(reportUrl, outline, section, sources, destinations, ChallengeList.NONE, Optional.empty());
  }

  /** Returns the editor of a section that holds the report's recommendations. */
  public SectionEditor listing(RecommendationFields list) {
    return new SectionEditor(
        reportUrl, outline, section, sources, destinations, challenges, Optional.of(list));
  }

  /** Returns the editor with the report's challenges, each shown at its section. */
  public SectionEditor with(ChallengeList raised) {
    return new SectionEditor(
        reportUrl,
        marked(outline, raised),
        section,
        sources,
        destinations,
        raised,
        recommendations);
  }

  /** Marks the sections that have a challenge to answer. */
  public static List<Entry> marked(List<Entry> outline, ChallengeList raised) {
    List<String> challenged =
        raised.unanswered().cards().stream().map(ChallengeCard::section).toList();
    return outline.stream()
        .map(entry -> challenged.contains(entry.id()) ? entry.challenged() : entry)
        .toList();
  }

  /** Returns the open section's challenges, and any to the whole report that await an answer. */
  public List<ChallengeCard> challengesHere() {
    return challenges.cards().stream()
        .filter(card -> card.section().equals(section.id()) || isForWholeReport(card))
        .toList();
  }

  public boolean isChallengedAsAWhole() {
    return challenges.cards().stream().anyMatch(this::isForWholeReport);
  }

  private boolean isForWholeReport(ChallengeCard card) {
    return card.isOpen() && outline.stream().noneMatch(entry -> entry.id().equals(card.section()));
  }

  /**
   * A line of the outline.
   *
   * @param toWrite whether the editor stops at it even if it does not hold the report back
   */
  public record Entry(String id, String heading, List<SectionGap> gaps, boolean toWrite) {
    private static final int LONGEST_MARK = 80;

    public Entry(String id, String heading, List<SectionGap> gaps) {
      this(id, heading, gaps, false);
    }

    private Entry challenged() {
      return new Entry(
          id,
          heading,
          Stream.concat(Stream.of(new SectionGap("Challenge to answer", true)), gaps.stream())
              .toList(),
          toWrite);
    }

    private boolean isDue() {
      return toWrite || isLeft();
    }

    /** Whether it stops the report from being sent. */
    public boolean isLeft() {
      return gaps.stream().anyMatch(SectionGap::blocking);
    }

    private Optional<SectionGap> marked() {
      return gaps.stream().min(Comparator.comparing(gap -> !gap.blocking()));
    }

    /** Returns the gap that matters most, in a few words; empty if it has none. */
    public String mark() {
      String text =
          marked()
              .map(gap -> gap.equals(SectionGap.unwritten(false)) ? "Optional" : gap.text())
              .orElse("");
      return text.length() <= LONGEST_MARK ? text : isLeft() ? "To correct" : "Has a note";
    }

    /** Returns the gaps that the outline does not show. */
    public List<SectionGap> unmarked() {
      return gaps.stream()
          .filter(gap -> !gap.text().equals(mark()) && !gap.equals(SectionGap.unwritten(false)))
          .toList();
    }
  }

  /**
   * The section that is open.
   *
   * @param writable whether it has a box for its text
   * @param unconfirmed whether continuing saves its words even if the user has not changed them
   * @param passages what is shown of it besides the boxes
   */
  public record Open(
      String id,
      String heading,
      String hint,
      String text,
      long revision,
      boolean writable,
      boolean unconfirmed,
      List<PassageView> passages,
      List<Answer> answers) {
    /** Creates a section that asks no questions, and has nothing to confirm. */
    public Open(
        String id,
        String heading,
        String hint,
        String text,
        long revision,
        boolean writable,
        List<PassageView> passages) {
      this(id, heading, hint, text, revision, writable, false, passages, List.of());
    }

    public boolean asksQuestions() {
      return answers.stream().anyMatch(answer -> !answer.listed());
    }

    /** Whether it has text of its own already, or nothing else to show. */
    private boolean restsOnText() {
      boolean alone =
          passages.isEmpty() && answers.stream().allMatch(answer -> answer.text().isEmpty());
      return writable && (alone || !text.isEmpty());
    }
  }

  /**
   * A question of the open section, with the name of its control and its text.
   *
   * @param listed whether the list of recommendations answers it
   * @param files what to read before answering
   * @param choices the labels of its tick boxes by id, if its text is the ids that are ticked
   */
  public record Answer(
      String name,
      String label,
      String hint,
      boolean optional,
      String text,
      boolean listed,
      List<Link> files,
      Map<String, String> choices) {
    public Answer(
        String name, String label, String hint, boolean optional, String text, boolean listed) {
      this(name, label, hint, optional, text, listed, List.of(), Map.of());
    }

    /** Whether it needs its own box. One that the list answers has one only for earlier words. */
    public boolean needsBox() {
      return !listed || !text.isEmpty();
    }
  }

  /**
   * A passage that can be quoted.
   *
   * @param suggested whether it is shown at once, rather than with the rest of the record
   * @param box the name of the control for the question that it answers; may be empty
   */
  public record Source(
      String id,
      String from,
      String about,
      String text,
      String quotation,
      boolean suggested,
      String box) {
    public Source(
        String id, String from, String about, String text, String quotation, boolean suggested) {
      this(id, from, about, text, quotation, suggested, "");
    }
  }

  /** Returns the id of the section to open first: one that is left, if there is one. */
  public static String firstLeft(List<Entry> outline) {
    return outline.stream().filter(Entry::isDue).findFirst().orElse(outline.get(0)).id();
  }

  /** Whether the open section's text is more than an aside, and so comes before its other boxes. */
  public boolean leadsWithText() {
    boolean mustBeWritten =
        outline.stream()
            .filter(entry -> entry.id().equals(section.id()))
            .anyMatch(entry -> entry.gaps().contains(SectionGap.unwritten(true)));
    return section.restsOnText()
        || (section.writable()
            && mustBeWritten
            && section.answers().stream().allMatch(Answer::optional));
  }

  /** Returns the name of the control that takes a quotation or an error that has no other. */
  String firstBox() {
    return section.answers().stream()
        .filter(answer -> !leadsWithText() && answer.needsBox() && answer.choices().isEmpty())
        .map(Answer::name)
        .findFirst()
        .orElse(
            section.writable() || recommendations.isEmpty()
                ? SectionInput.TEXT
                : RecommendationFields.NEW);
  }

  /** Returns the URL of the editor with this section open, which its form posts to. */
  public String url() {
    return url(section.id());
  }

  private String url(String id) {
    return reportUrl + Urls.of("sections", id);
  }

  public List<Source> suggestedSources() {
    return sources.stream().filter(Source::suggested).toList();
  }

  public List<Source> otherSources() {
    return sources.stream().filter(source -> !source.suggested()).toList();
  }

  public boolean isQuoted(Source source) {
    return section.text().contains(source.quotation())
        || section.answers().stream().anyMatch(answer -> answer.text().contains(source.quotation()))
        || recommendations.filter(list -> list.saved().contains(source.quotation())).isPresent();
  }

  public long sectionsLeft() {
    return outline.stream().filter(Entry::isLeft).count();
  }

  /** Whether its sections and challenges let it be sent. */
  public boolean isFinished() {
    return sectionsLeft() == 0 && !isChallengedAsAWhole();
  }

  /** Looks after the open section, and then from the start while any section is left. */
  private Optional<Entry> nextLeft() {
    int open = outline.stream().map(Entry::id).toList().indexOf(section.id());
    return outline.stream()
        .skip(open + 1L)
        .filter(entry -> entry.isDue() || !entry.gaps().isEmpty())
        .findFirst()
        .or(() -> outline.stream().filter(Entry::isLeft).findFirst());
  }

  /** Returns where a button leads. Any that is not recognised stays on this section. */
  String destination(String button) {
    return switch (button) {
      case "preview" -> reportUrl + "?preview=true";
      case NEXT -> nextLeft().map(entry -> url(entry.id())).orElseGet(() -> destination("preview"));
      default ->
          outline.stream()
              .filter(entry -> button.equals(SECTION + entry.id()))
              .map(entry -> url(entry.id()))
              .findFirst()
              .orElse(destinations.getOrDefault(button, url()));
    };
  }

  /** Places a refusal at the section that it names, or else at the control. */
  public static FieldError errorAt(Reason reason, List<Entry> outline, List<String> controls) {
    String field = reason.field().orElse("");
    if (controls.contains(field)) {
      return FieldError.of(reason, field);
    }
    return FieldError.of(
        reason,
        outline.stream().anyMatch(entry -> entry.id().equals(field)) ? SECTION + field : "");
  }
}

package org.candour.web.common.sections;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.SectionGap;
import org.candour.domain.rule.Reason;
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

  /** A line of the outline. */
  public record Entry(String id, String heading, List<SectionGap> gaps) {

    private static final int LONGEST_MARK = 60;

    private Entry challenged() {
      return new Entry(
          id,
          heading,
          Stream.concat(Stream.of(new SectionGap("Challenge to answer", true)), gaps.stream())
              .toList());
    }

    /** Returns its first gap if that fits under the heading; empty if it has none. */
    public String mark() {
      String first = gaps.isEmpty() ? "" : gaps.get(0).text();
      return first.length() > LONGEST_MARK ? "Needs checking" : first;
    }

    /** Returns the gaps that the outline does not show. */
    public List<SectionGap> unmarked() {
      return gaps.stream().filter(gap -> !gap.text().equals(mark())).toList();
    }
  }

  /**
   * The section that is open.
   *
   * @param savedBy who last saved it, and when; empty if no one has
   * @param passages what is shown of it besides the text box
   */
  public record Open(
      String id,
      String heading,
      String hint,
      String text,
      long revision,
      String savedBy,
      boolean writable,
      List<PassageView> passages,
      List<Answer> answers) {
    /** Creates a section that asks no questions. */
    public Open(
        String id,
        String heading,
        String hint,
        String text,
        long revision,
        String savedBy,
        boolean writable,
        List<PassageView> passages) {
      this(id, heading, hint, text, revision, savedBy, writable, passages, List.of());
    }
  }

  /** A question of the open section, with the name of its control and its saved text. */
  public record Answer(String name, String label, String hint, boolean optional, String text) {}

  /**
   * A passage that can be quoted.
   *
   * @param suggested whether it is shown at once, rather than with the rest of the record
   */
  public record Source(
      String id, String from, String about, String text, String quotation, boolean suggested) {}

  /** Returns the id of the section to open first: one that stops sending, or else has a gap. */
  public static String firstGap(List<Entry> outline) {
    return outline.stream()
        .filter(entry -> entry.gaps().stream().anyMatch(SectionGap::blocking))
        .findFirst()
        .or(() -> outline.stream().filter(entry -> !entry.gaps().isEmpty()).findFirst())
        .orElse(outline.get(0))
        .id();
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
        || recommendations.filter(list -> list.saved().contains(source.quotation())).isPresent();
  }

  public boolean hasGaps() {
    return isChallengedAsAWhole() || outline.stream().anyMatch(entry -> !entry.gaps().isEmpty());
  }

  /** Counts the gaps that stop the report from being sent, or those that do not. */
  public long countGaps(boolean blocking) {
    return outline.stream()
        .flatMap(entry -> entry.gaps().stream())
        .filter(gap -> gap.blocking() == blocking)
        .count();
  }

  public boolean hasOtherGap() {
    return nextGap().isPresent();
  }

  /** Returns the URL of the next section with a gap, or else of this one. */
  public String nextGapUrl() {
    return nextGap().map(entry -> url(entry.id())).orElse(url());
  }

  /** Looks after the open section, and then from the start. */
  private Optional<Entry> nextGap() {
    int open = outline.stream().map(Entry::id).toList().indexOf(section.id());
    return IntStream.range(1, outline.size())
        .mapToObj(step -> outline.get((open + step) % outline.size()))
        .filter(entry -> !entry.gaps().isEmpty())
        .findFirst();
  }

  /** Returns where a button leads. Any that is not recognised stays on this section. */
  String destination(String button) {
    return switch (button) {
      case "preview" -> reportUrl + "?preview=true";
      case "gap" -> nextGapUrl();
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

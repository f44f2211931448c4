package org.candour.domain.pathway;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.rule.Sentence;

/**
 * The report that a type of review sends to an outside body, such as the national Panel.
 *
 * @param to the body that receives it
 * @param address the recipient's postal or email address
 * @param referenceQuestion the question whose answer is the recipient's own reference for the case
 * @param decisions the decisions and endorsements that it reports, in order
 * @param sentAt the steps that record sending it
 * @param signer who signs it off; empty for the chair of the meeting that decided
 * @param keyEventsIn the section that the framework says lists the key events
 * @param summary the ids of further facts and questions whose answers go on page 1, in order
 * @param labels what the report prints beside an answer in place of its question, by its id
 * @param guessedKeyEventsIn the section that lists the key events if the framework names none
 */
public record ReportTemplate(
    String name,
    Owner to,
    Optional<String> address,
    Optional<String> referenceQuestion,
    List<String> decisions,
    List<String> sentAt,
    Optional<Owner> signer,
    Optional<String> keyEventsIn,
    List<String> summary,
    Map<String, String> labels,
    List<Section> sections,
    Optional<String> guessedKeyEventsIn) {

  public ReportTemplate {
    decisions = List.copyOf(decisions);
    sentAt = List.copyOf(sentAt);
    summary = List.copyOf(summary);
    labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    sections = List.copyOf(sections);
  }

  /**
   * One heading of the report.
   *
   * @param shows the parts of the case record that are listed under it
   * @param answers the ids of the facts and questions that it is drafted from
   * @param covers the yes or no questions of the sending steps that it answers once signed off
   * @param optional whether the report can be signed off while this section is empty
   * @param needsText whether it counts as empty until it has text, whatever its tables list
   */
  public record Section(
      String id,
      String name,
      Optional<String> hint,
      List<Listing> shows,
      List<String> answers,
      List<String> covers,
      boolean optional,
      boolean needsText) {

    public Section {
      shows = List.copyOf(shows);
      answers = List.copyOf(answers);
      covers = List.copyOf(covers);
    }
  }

  /** A part of the case record that a section can list. */
  public enum Listing {
    CASE_DETAILS("case details"),
    FAMILY("family"),
    DECISION("decision"),
    ACTIONS("actions"),
    AGENCIES("agencies"),
    DECISION_MAKERS("decision makers");

    private final String keyword;

    Listing(String keyword) {
      this.keyword = keyword;
    }

    /** Returns its name in a framework. */
    public String keyword() {
      return keyword;
    }
  }

  public String nameInSentence() {
    return Sentence.nameInSentence(name);
  }

  /** Returns the name of the body that receives it. */
  public String recipient() {
    return to.name();
  }

  public Optional<Section> section(String id) {
    return sections.stream().filter(section -> section.id().equals(id)).findFirst();
  }

  /** Whether a section lists the chronology's key events. By default they go with the agencies. */
  public boolean listsKeyEvents(Section section) {
    return keyEventsIn
        .or(() -> guessedKeyEventsIn)
        .map(section.id()::equals)
        .orElseGet(() -> section.shows().contains(Listing.AGENCIES));
  }

  /** Whether any section is drafted from a fact or question. */
  public boolean draftsFrom(String id) {
    return sections.stream().anyMatch(section -> section.answers().contains(id));
  }

  /** Whether the report can quote a step. It quotes none that follows its decisions. */
  public boolean drawsOn(ReviewType type, String step) {
    return step.equals(Paper.REFERRAL)
        || decisions.contains(step)
        || decisions.stream().noneMatch(decision -> type.precedes(decision, step));
  }

  /** Whether a section holds the report's recommendations: the first that shows its actions. */
  public boolean listsRecommendations(Section section) {
    return sections.stream()
        .filter(other -> other.shows().contains(Listing.ACTIONS))
        .findFirst()
        .equals(Optional.of(section));
  }
}

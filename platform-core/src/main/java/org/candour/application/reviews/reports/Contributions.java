package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus;

/**
 * Which agencies contributed to a review, and which were asked but did not.
 *
 * @param contributed how each agency contributed, by agency name
 * @param absent why each of the other agencies did not, by agency name
 */
public record Contributions(Map<String, List<String>> contributed, Map<String, String> absent) {
  private static final String REFERRED_ALONE = "Made the referral";
  private static final String REFERRED = "Made a referral";
  private static final String CHAIRED = "Chaired the meeting";
  private static final String ATTENDED = "Attended the meeting";
  private static final String AGREED = "Agreed the decision";
  private static final String NOT_RECEIVED = "Not received";

  /** How reports in the {@link ReportLayout#QUESTIONS} layout, and their decisions, say it. */
  private static final String NOT_RECEIVED_FORMERLY = "No return received";

  /**
   * Reads the contributions from a review.
   *
   * @param included selects the steps to consider
   */
  public static Contributions of(ReviewRecord record, Predicate<StepStatus> included) {
    return of(record, included, Optional.empty());
  }

  /** Reads the contributions to the steps that a report draws on. */
  static Contributions inReport(ReviewRecord record, ReportTemplate template) {
    return of(record, step -> template.drawsOn(record.review().type(), step.step().id()));
  }

  /** Also counts attendance at a meeting that has not yet recorded its decision. */
  static Contributions of(
      ReviewRecord record, Predicate<StepStatus> included, Optional<Sitting> current) {
    Map<String, List<String>> contributed = new TreeMap<>();
    Map<String, String> absent = new TreeMap<>();
    BiConsumer<String, String> add =
        (agency, how) -> {
          List<String> ways =
              contributed.computeIfAbsent(record.agencyName(agency), name -> new ArrayList<>());
          if (!ways.contains(how)) {
            ways.add(how);
          }
        };
    List<String> referrers = record.referrers();
    String referred = referrers.size() == 1 ? REFERRED_ALONE : REFERRED;
    referrers.forEach(name -> contributed.put(name, new ArrayList<>(List.of(referred))));
    List<StepStatus> steps = record.review().steps().stream().filter(included).toList();
    for (StepStatus step : steps) {
      if (step.step() instanceof Step.Obligation duty
          && record.review().type().asksForReturn(duty)) {
        for (String agency : step.agencies()) {
          if (new AgencyReturn(record.review(), step, agency)
              .hasFoundInformation(record.journal())) {
            add.accept(agency, AgencyReturn.FOUND_LATER);
            continue;
          }
          Optional<String> reason =
              reasonForNoReturn(duty, Optional.ofNullable(step.byAgency().get(agency)));
          reason.ifPresentOrElse(
              text -> absent.put(record.agencyName(agency), text),
              () -> add.accept(agency, "Sent a return"));
        }
      }
    }
    for (Sitting meeting :
        Stream.concat(steps.stream().flatMap(record.answers()::meetings), current.stream())
            .toList()) {
      for (Attendee attendee : meeting.present()) {
        boolean chaired = meeting.chair().equals(Optional.of(attendee.person()));
        attendee.agency().ifPresent(agency -> add.accept(agency, chaired ? CHAIRED : ATTENDED));
      }
    }
    steps.stream()
        .flatMap(step -> record.answers().completion(step).stream())
        .flatMap(
            known ->
                known.event() instanceof DecisionMade made
                    ? made.agreedBy().stream()
                    : Stream.empty())
        .flatMap(member -> member.agency().stream())
        .forEach(agency -> add.accept(agency, AGREED));
    // An agency that attended but sent nothing is listed once, with both facts.
    contributed.forEach(
        (agency, ways) -> {
          if (ways.contains(CHAIRED)) {
            ways.remove(ATTENDED);
          }
          Optional.ofNullable(absent.remove(agency))
              .map(Contributions::asSentence)
              .ifPresent(ways::add);
        });
    return new Contributions(contributed, absent);
  }

  private static Optional<String> reasonForNoReturn(Step.Obligation duty, Optional<String> answer) {
    if (answer.isEmpty()) {
      return Optional.of(NOT_RECEIVED);
    }
    return duty.answers().stream()
        .filter(option -> option.label().equals(answer.get()) && duty.needsNoDetails(option.id()))
        .map(option -> "Nil return: " + Sentence.uncapitalise(option.label()))
        .findFirst();
  }

  /**
   * Returns how each agency took part, other than by its return.
   *
   * @param deciders the agencies whose part in the decision is shown elsewhere
   */
  Map<String, List<String>> besidesReturns(List<String> deciders) {
    Map<String, List<String>> others = new TreeMap<>();
    contributed.forEach(
        (agency, ways) -> {
          List<String> shown =
              deciders.contains(agency)
                  ? List.of(REFERRED_ALONE, REFERRED)
                  : List.of(REFERRED_ALONE, REFERRED, CHAIRED, ATTENDED, AGREED);
          others.put(agency, ways.stream().filter(shown::contains).toList());
        });
    return others;
  }

  /**
   * Returns an agency's parts with the names of those who attended for it. An agency can be a
   * category, such as schools, which cannot itself attend.
   */
  static List<String> naming(List<String> ways, List<String> attendees) {
    return ways.stream()
        .map(
            way ->
                way.equals(ATTENDED)
                    ? "Represented at the meeting by " + Sentence.and(attendees)
                    : way)
        .toList();
  }

  /** Returns a reason as it reads outside the table of returns. */
  static String asSentence(String reason) {
    return reason.equals(NOT_RECEIVED) ? "Return not received" : reason;
  }

  /** Returns text about returns in the wording of the {@link ReportLayout#QUESTIONS} layout. */
  static String asFormerly(String text) {
    return text.replace(asSentence(NOT_RECEIVED), NOT_RECEIVED_FORMERLY)
        .replace(NOT_RECEIVED, NOT_RECEIVED_FORMERLY);
  }

  /** Returns a table of those who contributed and, if there are any, one of those who did not. */
  public List<Passage.Table> tables() {
    return tables(ReportLayout.NARRATIVE);
  }

  List<Passage.Table> tables(ReportLayout layout) {
    boolean former = layout == ReportLayout.QUESTIONS;
    UnaryOperator<String> worded = text -> former ? asFormerly(text) : text;
    return Stream.of(
            new Passage.Table(
                "Agencies that contributed",
                List.of("Agency that contributed", "Contribution"),
                contributed.entrySet().stream()
                    .map(
                        row ->
                            List.of(row.getKey(), worded.apply(String.join(". ", row.getValue()))))
                    .toList()),
            new Passage.Table(
                "Agencies that did not contribute",
                List.of("Agency that did not contribute", former ? "Reason" : "Return"),
                absent.entrySet().stream()
                    .map(row -> List.of(row.getKey(), worded.apply(row.getValue())))
                    .toList()))
        .filter(table -> !table.rows().isEmpty())
        .toList();
  }
}

package org.candour.application.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.CountedVote;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/** Writes a meeting's ordinary business for its pack, its minutes and a subject access request. */
public record BusinessPassages(BusinessView view) {

  /** Returns the agenda as a table, or empty if there are no items. */
  public Optional<Passage> agenda() {
    int columns =
        view.agenda().stream().allMatch(item -> item.item().details().summary().isEmpty()) ? 2 : 3;
    List<List<String>> rows =
        view.agenda().stream()
            .map(
                item ->
                    List.of(item.title(), labels(item), item.item().details().summary())
                        .subList(0, columns))
            .toList();
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Passage.Table(
                "Business", List.of("Item", "Notes", "Summary").subList(0, columns), rows));
  }

  /** Returns what was passed on with the items, each under its title. */
  public List<Passage> content() {
    List<Passage> passages = new ArrayList<>();
    for (BusinessView.Item item : view.agenda()) {
      if (!item.content().isEmpty()) {
        passages.add(new Passage.Heading(item.title()));
      }
      item.content()
          .forEach(
              part ->
                  passages.add(
                      new Passage.Answer(part.heading(), String.join("\n", part.lines()))));
    }
    return passages;
  }

  /** Returns an item's origin, kind of business and publicity in one line. */
  public String labels(BusinessView.Item item) {
    return Stream.of(item.origin(), view.kind(item), view.publicity(item))
        .filter(label -> !label.isEmpty())
        .collect(Collectors.joining(". "));
  }

  public List<Passage> minutes(BusinessView.Item item) {
    List<Passage> passages = new ArrayList<>();
    Stream.of(labels(item), item.item().details().summary())
        .filter(text -> !text.isEmpty())
        .forEach(text -> passages.add(new Passage.Words(text)));
    if (!item.item().interests().isEmpty()) {
      passages.add(
          new Passage.Answer(
              "Declared an interest and withdrew",
              item.item().interests().stream()
                  .map(view::name)
                  .sorted()
                  .collect(Collectors.joining(", "))));
    }
    passages.addAll(record(item.motions(), item.outcome(), vote -> view.name(vote.person())));
    if (!item.actions().isEmpty()) {
      passages.add(
          new Passage.Table(
              "Actions agreed on " + item.title(),
              List.of("Action", "Owner", "Due date"),
              item.actions().stream()
                  .map(
                      action ->
                          List.of(
                              action.description(), action.owner(), LondonTime.format(action.by())))
                  .toList()));
    }
    return passages;
  }

  /** Writes the motions and the outcome, naming each voter with the given function. */
  static List<Passage> record(
      List<BusinessView.Motion> motions,
      Optional<BusinessView.RecordedOutcome> outcome,
      Function<CountedVote, String> voter) {
    List<Passage> passages = new ArrayList<>();
    for (BusinessView.Motion motion : motions) {
      passages.add(
          new Passage.Answer(
              "Motion: " + Sentence.uncapitalise(motion.result()), motion.wording()));
      List<String> lines = new ArrayList<>(motion.caveats());
      lines.addAll(votes(motion.votes(), voter));
      if (motion.effective()) {
        lines.add(motion.count());
      }
      passages.add(new Passage.Words(String.join("\n", lines)));
    }
    outcome.ifPresent(
        recorded ->
            passages.add(
                new Passage.Answer("Outcome", (recorded.text() + " " + recorded.note()).strip())));
    return passages.isEmpty() ? List.of(new Passage.Words("No outcome was recorded.")) : passages;
  }

  /** Returns a line for each ballot that was cast, such as "Against: Ann Lee". */
  public static List<String> votes(List<CountedVote> votes, Function<CountedVote, String> voter) {
    List<String> lines = new ArrayList<>();
    for (Ballot ballot : Ballot.values()) {
      String voters =
          votes.stream()
              .filter(vote -> vote.ballot() == ballot)
              .map(voter)
              .collect(Collectors.joining("; "));
      String label =
          switch (ballot) {
            case AYE -> "For: ";
            case NO -> "Against: ";
            case ABSTAIN -> "Abstained: ";
          };
      if (!voters.isEmpty()) {
        lines.add(label + voters);
      }
    }
    return lines;
  }

  public List<Passage> questions() {
    return view.questions().stream()
        .<Passage>flatMap(
            question ->
                Stream.of(
                    new Passage.Answer("Question from " + question.asker(), question.text()),
                    new Passage.Words(
                        question.response().isEmpty()
                            ? "No response has been recorded."
                            : "Response: " + question.response())))
        .toList();
  }
}

package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.business.BusinessView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;

/** Writes the minutes of a meeting's ordinary business. */
record BusinessMinutes(BusinessView view, MinutesLayout layout) {

  List<Passage> of(BusinessView.Item item, Optional<Row> inquorate, Optional<Row> present) {
    List<Passage> passages = new ArrayList<>();
    Optional.of(labels(item))
        .filter(text -> !text.isEmpty())
        .map(Passage.Words::new)
        .ifPresent(passages::add);
    if (!item.item().details().summary().isEmpty()) {
      passages.add(new Passage.Words(item.item().details().summary()));
    }
    List<Row> rows = new ArrayList<>();
    present.ifPresent(rows::add);
    if (!item.item().interests().isEmpty()) {
      rows.add(
          ItemPassages.withdrew(
              item.item().interests().stream().map(view::name).sorted().toList()));
    }
    inquorate.ifPresent(rows::add);
    item.motions().forEach(motion -> rows.addAll(rows(motion, item)));
    item.outcome()
        .ifPresent(
            outcome ->
                rows.add(
                    Row.named(
                        "Outcome",
                        new Passage.Words((outcome.text() + " " + outcome.note()).strip()))));
    passages.addAll(ItemPassages.labelled(rows));
    if (item.motions().isEmpty() && item.outcome().isEmpty() && item.actions().isEmpty()) {
      passages.add(ItemPassages.NO_OUTCOME);
    }
    passages.addAll(
        ItemPassages.actions(
            "Actions agreed on " + item.title(),
            item.actions().stream()
                .map(
                    action ->
                        List.of(
                            action.description(), action.owner(), LondonTime.format(action.by())))
                .toList()));
    return passages;
  }

  List<Passage> questions() {
    List<Row> rows = new ArrayList<>();
    for (BusinessAgenda.Question question : view.questions()) {
      rows.add(Row.named("Question from " + question.asker(), new Passage.Words(question.text())));
      rows.add(
          Row.asked(
              "Response",
              new Passage.Words(
                  question.response().isEmpty()
                      ? "No response was recorded."
                      : question.response())));
    }
    return ItemPassages.labelled(rows);
  }

  /** Says only what is out of the ordinary: where it came from, its own rules and any exemption. */
  private String labels(BusinessView.Item item) {
    BusinessItem recorded = item.item();
    boolean passedOn = recorded.carriedFrom().isPresent() || recorded.referredBy().isPresent();
    boolean exempt =
        !recorded.details().inPublic()
            && (!recorded.details().exemption().isEmpty() || item.about().isPresent());
    return Stream.of(
            passedOn ? item.origin() : "", view.kind(item), exempt ? view.publicity(item) : "")
        .filter(label -> !label.isEmpty())
        .map(Sentence::withFullStop)
        .collect(Collectors.joining(" "));
  }

  /** Minutes say what the meeting did, and not what its policy lacks. */
  private String count(BusinessView.Motion motion, BusinessView.Item item) {
    if (layout.isBefore(MinutesLayout.GUEST_CHAIRS) || item.sitting().hasVotingRule()) {
      return motion.count();
    }
    return motion.votes().isEmpty()
        ? "The chair declared the result without a count."
        : new RecordedVotes(
                    motion.votes().stream()
                        .map(vote -> new Vote(vote.person(), vote.seat(), vote.ballot()))
                        .toList(),
                    false)
                .summary()
            + ". The chair declared the result.";
  }

  private List<Row> rows(BusinessView.Motion motion, BusinessView.Item item) {
    List<Passage> wording = new ArrayList<>(List.of(new Passage.Words(motion.wording())));
    motion.caveats().forEach(caveat -> wording.add(new Passage.Urgent(caveat)));
    List<Row> rows = new ArrayList<>();
    rows.add(new Row("Motion " + Sentence.uncapitalise(motion.result()), true, "", wording));
    rows.addAll(
        ItemPassages.votes(
            motion.effective() ? count(motion, item) : "",
            ballot ->
                motion.votes().stream()
                    .filter(vote -> vote.ballot() == ballot)
                    .map(vote -> view.name(vote.person()))
                    .toList()));
    return rows;
  }
}

package org.candour.application.cases.matters;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseOpener;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.MatterAnswers;

/** Finds or opens the matter that holds the actions from one body's meetings in one year. */
public record MeetingActionsMatter(CommandContext context) {
  /** The id of the only review of a matter. */
  public static final String REVIEW = "review-1";

  /**
   * Returns the matter, opening it if this is the year's first action. The body's members can read
   * it. Rolls back if the policy has no such type of matter or the caller may not open one.
   */
  public CaseRow of(String body, int year) {
    Framework framework = context.caller().framework();
    ReviewType type = typeIn(framework).orElseThrow(MeetingActionsMatter::notInPolicy);
    return context
        .repository(MatterRepository.class)
        .ofType(context.partnership(), type.id())
        .stream()
        .filter(row -> !row.status().equals(JournalWriter.MISTAKE) && isFor(row, body, year))
        .findFirst()
        .orElseGet(() -> open(type, body, year));
  }

  /** Opens an action log that belongs to no body, so that no body's members read it. */
  public CaseRow openWithoutBody(ReviewType type, String title) {
    return open(
        type,
        Map.of(
            MatterType.TITLE,
            new Value.Text(title),
            MatterType.GROUP,
            new Value.NotKnown(),
            MatterType.YEAR,
            new Value.Whole(context.today().getYear())));
  }

  /** Returns the type of matter that holds meeting actions, if the policy has one. */
  public static Optional<ReviewType> typeIn(Framework framework) {
    return framework.matterTypes().stream()
        .filter(type -> type.matter().orElseThrow().holdsMeetingActions())
        .findFirst();
  }

  private boolean isFor(CaseRow row, String body, int year) {
    MatterAnswers answers = new MatterAnswers(context.load(row).journal().entries(), Instant.MAX);
    return answers.group().equals(Optional.of(body))
        && answers.latest(MatterType.YEAR).equals(Optional.of(new Value.Whole(year)));
  }

  private CaseRow open(ReviewType type, String body, int year) {
    Map<String, Value> answers =
        Map.of(
            MatterType.TITLE, new Value.Text(context.request().bodyName(body) + ", " + year),
            MatterType.GROUP, new Value.Choice(body),
            MatterType.YEAR, new Value.Whole(year));
    return open(type, answers);
  }

  private CaseRow open(ReviewType type, Map<String, Value> answers) {
    return new CaseOpener(new CommandContext(context.request(), CommandOptions.now()))
        .refer(new ReferralCommand.Refer(type.id(), "", Map.of(), answers))
        .row();
  }

  private static RollbackException notInPolicy() {
    return RollbackException.refused(
        Reason.integrity("actions", "Your policy has no register for actions from meetings.")
            .withRemedy(
                "Update the policy, or add a type of business that holds meeting actions."));
  }
}

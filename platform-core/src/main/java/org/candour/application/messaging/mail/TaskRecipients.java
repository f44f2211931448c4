package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.validation.Authority;

/**
 * Selects the people who are emailed about a task: its owners and those who cover for them, if they
 * have an email address and access to the case. The author of the command is left out.
 */
public final class TaskRecipients {
  private final CommandContext context;
  private final CaseFile caseFile;
  private final Assessment assessment;
  private final Function<PersonId, AccessDecision> access;

  /** One command can assign many tasks to the same people, so each is checked once. */
  private final Map<PersonId, Boolean> hasAccess = new HashMap<>();

  public TaskRecipients(CommandContext context, CaseFile caseFile, Assessment assessment) {
    this.context = context;
    this.caseFile = caseFile;
    this.assessment = assessment;
    this.access = Engine.accessChecker(caseFile, assessment);
  }

  public List<PersonId> of(PendingTask task) {
    MailEnqueuer mail = MailEnqueuer.of(context.request());
    Authority authority =
        Authority.at(assessment.about(), caseFile.frameworks(), caseFile.appointments());
    return mail.reachablePeople().stream()
        .filter(person -> !person.equals(context.person()))
        .filter(
            person ->
                mail.isFor(person, owner -> task.isFor(owner, caseFile, authority, assessment)))
        .filter(person -> hasAccess.computeIfAbsent(person, key -> access.apply(key).open()))
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}

package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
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
    this.access = AccessEngine.accessChecker(caseFile, assessment);
  }

  /** A task on a document is personal, so it does not go to a covering colleague. */
  public List<PersonId> of(Task task) {
    Predicate<PersonId> isOwner = new CaseTasks(caseFile, assessment).owners(task);
    return matching(isOwner).stream()
        .filter(person -> task.kind().isStep() || task.kind().isForAgency() || isOwner.test(person))
        .toList();
  }

  /** Returns the members of the body that owes a step. */
  List<PersonId> of(PendingTask step) {
    Authority authority = caseFile.authorityAt(assessment.about());

    return matching(person -> step.isFor(person, caseFile, authority, assessment));
  }

  private List<PersonId> matching(Predicate<PersonId> isOwner) {
    MailEnqueuer mail = MailEnqueuer.of(context.request());
    return mail.reachablePeople().stream()
        .filter(person -> !person.equals(context.person()))
        .filter(person -> mail.isFor(person, isOwner))
        .filter(person -> hasAccess.computeIfAbsent(person, key -> access.apply(key).open()))
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}

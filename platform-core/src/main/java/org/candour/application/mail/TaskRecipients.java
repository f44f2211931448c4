package org.candour.application.mail;

import java.util.Comparator;
import java.util.List;
import org.candour.application.request.CommandContext;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.validation.Authority;

/**
 * Selects the people who are emailed about a task: its owners and those who cover for them, if they
 * have an email address and access to the case. The author of the command is left out.
 */
public record TaskRecipients(CommandContext context, CaseFile caseFile, Assessment assessment) {
  public List<PersonId> of(PendingTask task) {
    MailEnqueuer mail = MailEnqueuer.of(context.request());
    Authority authority =
        Authority.at(assessment.about(), caseFile.frameworks(), caseFile.appointments());
    return mail.reachablePeople().stream()
        .filter(person -> !person.equals(context.person()))
        .filter(
            person ->
                mail.isFor(person, owner -> task.isFor(owner, caseFile, authority, assessment)))
        .filter(person -> Engine.checkAccess(caseFile, assessment, person).open())
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}

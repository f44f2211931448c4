package org.candour.application.meetings.business;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.BodyJournal;
import org.candour.domain.journal.BusinessEvent.PaperAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.Engine;

/** Access to the papers of an item, which are for everyone who can see the item. */
public record ItemPapers(RequestContext request, String body, String meeting, String item) {

  /** Returns the entries that attached the papers; empty if the caller cannot see the item. */
  public Optional<List<JournalEntry>> entries() {
    return new BusinessViewBuilder(request)
        .of(body, meeting)
        .flatMap(view -> view.item(item))
        .map(found -> found.item().papers());
  }

  /** Rolls back the command if the paper may not be attached. */
  public void validate(CommandContext context, PaperAttached paper) {
    requireItem();
    PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
    CommandContext.requireAccepted(
        Engine.validate(
            request.data().bodyFile(body, journal, Optional.of(meeting), request.now()),
            context.proposal(List.of(paper)).notBefore(journal.entries())));
  }

  /** Attaches the paper and returns the sequence number of the entry. */
  public long attach(CommandContext context, PaperAttached paper) {
    requireItem();
    return new BodyJournal(context, body).add(meeting, paper).sequence();
  }

  private void requireItem() {
    if (entries().isEmpty()) {
      throw RollbackException.notFound("meeting");
    }
  }
}

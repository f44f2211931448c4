package org.candour.application.reviews.documents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;

/** The documents of a case's reviews that a user may see, in the order of their steps. */
public record DocumentsView(
    CaseView caseView, List<DocumentView> documents, Map<String, String> names) {

  public Optional<DocumentView> find(String review, String document) {
    return of(review).stream().filter(view -> view.document().id().equals(document)).findFirst();
  }

  public List<DocumentView> of(String review) {
    return documents.stream().filter(view -> view.review().equals(review)).toList();
  }

  /** Returns the name of the person who recorded an entry. */
  public String author(JournalEntry entry) {
    return PersonNames.nameOf(names, entry.metadata().by().person());
  }

  /** Whether the user has the document only because their agency was asked to check it. */
  public boolean onlyChecksFacts(DocumentView document) {
    return !document.mayManage()
        && document.rounds().isEmpty()
        && !caseView.reads(document.review())
        && document.factCheck().checks().stream().anyMatch(FactCheckView.AgencyCheck::own);
  }

  public boolean canCommentForAgencies() {
    return caseView.caller().canActForOthers();
  }

  /** Whether the reader may reply “no comments” to the newest version that is open to them. */
  public boolean canDecline(DocumentView document) {
    if (document.toCommentOn().isEmpty()) {
      return false;
    }
    int newest = document.toCommentOn().get(document.toCommentOn().size() - 1);
    PersonId reader = caseView.caller().user().person();
    boolean hasReplied =
        document.comments().stream()
            .filter(comment -> comment.event().version() == newest)
            .anyMatch(comment -> comment.entry().metadata().by().person().equals(reader));
    boolean agencyOwesReply =
        document.factCheck().checks().stream()
            .filter(shown -> shown.own() && shown.version() == newest)
            .anyMatch(shown -> !shown.check().hasReplied());
    return canCommentForAgencies()
        || agencyOwesReply
        || (!hasReplied && !document.rounds().isEmpty());
  }
}

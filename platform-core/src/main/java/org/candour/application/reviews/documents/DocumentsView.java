package org.candour.application.reviews.documents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.JournalEntry;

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
    String person = entry.metadata().by().person().value();
    return names.getOrDefault(person, person);
  }
}

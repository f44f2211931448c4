package org.candour.application.common.request;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/**
 * The texts about cases that a command has saved. They are checked once it has finished, and any
 * protections have been copied, to tell their author whether words will be withheld.
 */
public final class SavedTexts {
  private record Saved(String caseId, JournalEntry entry, Predicate<String> fields) {}

  private record Draft(String caseId, String text) {}

  private final List<Saved> saved = new ArrayList<>();
  private final List<Draft> drafts = new ArrayList<>();

  /** Notes a text about a case that is not in a journal yet. */
  public void addDraft(String caseId, String text) {
    drafts.add(new Draft(caseId, text));
  }

  /** Notes some answers of an entry, which is in the case's journal or minutes its agenda item. */
  public void add(String caseId, JournalEntry entry, Predicate<String> fields) {
    if (RestrictedWords.hasText(List.of(entry))) {
      saved.add(new Saved(caseId, entry, fields));
    }
  }

  /** Forgets the texts so far, because someone other than the caller wrote them. */
  public void discard() {
    saved.clear();
  }

  /** Whether any has words that are withheld from others, and whose source the caller may read. */
  boolean anyWithheld(RequestContext request) {
    return saved.stream().anyMatch(text -> isWithheld(text, request))
        || drafts.stream()
            .anyMatch(
                draft ->
                    !new ReadableProtections(request, request.person())
                        .in(draft.caseId())
                        .in(draft.text())
                        .isEmpty());
  }

  private static boolean isWithheld(Saved text, RequestContext request) {
    RestrictedContent content =
        RestrictedContent.in(request.data().cases().file(text.caseId()).journal());
    List<String> fields = quoting(text, content).map(quoted -> quoted.answer().field()).toList();
    if (fields.isEmpty()) {
      return false;
    }
    List<String> texts = RestrictedWords.textsOf(text.entry(), fields::contains);
    Predicate<RestrictedWords> repeated =
        words -> !words.isEmpty() && texts.stream().anyMatch(each -> !words.in(each).isEmpty());
    ReadableProtections readable = new ReadableProtections(request, request.person());
    return repeated.test(readable.originatingIn(text.caseId()))
        || Stream.of(CaseAccessProjection.RESTRICTED, CaseAccessProjection.WARNED)
            .flatMap(
                code ->
                    request
                        .repository(DisclosureRepository.class)
                        .marked(request.partnership(), code)
                        .stream())
            .filter(row -> repeated.test(request.data().cases().identifiersOf(row).restricted()))
            .anyMatch(row -> repeated.test(readable.originatingIn(row.id())));
  }

  /** A hidden address does not quote itself. */
  private static Stream<QuotedWords> quoting(Saved text, RestrictedContent content) {
    return text.entry().subject().kind() == JournalSubject.Kind.BODY
        ? content.quotedBy(text.entry(), text.fields()).stream()
        : content.quotations().stream()
            .filter(quoted -> quoted.answer().place() == text.entry().sequence())
            .filter(quoted -> !quoted.answer().equals(quoted.source()));
  }
}

package org.candour.casework.letters;

import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.CaseViews;
import org.candour.casework.command.Who;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.store.ReadKind;
import org.candour.printing.WrittenPaper;
import org.candour.time.Civil;

/**
 * Letters from a case, for the full readers of a review. What is written is kept nowhere here: it
 * is a file to be finished. That it was taken is recorded as a reading.
 */
public record LetterService(QueryRunner queries) {

  /** Returns the possible recipients. */
  public Optional<LettersView> of(Who who, String reference) {
    return queries.ofCase(
        who,
        ReadKind.CASE,
        reference,
        (request, opened) ->
            seen(new CaseViews(request).ofCase(opened, Optional.empty()))
                .map(view -> new LettersView(view, Addressee.all(view))));
  }

  /**
   * Generates a letter.
   *
   * @param agency the receiving agency; ignored if the kind determines the recipient
   */
  public Optional<WrittenPaper> write(
      Who who, String reference, String review, LetterKind kind, String agency) {
    Function<CaseView, Optional<Addressee>> to =
        view ->
            Addressee.all(view).stream()
                .filter(one -> one.kind() == kind && one.review().review().equals(review))
                .filter(one -> kind != LetterKind.AGENCY || one.agency().equals(agency))
                .findFirst();
    return queries.ofCase(
        who,
        ReadKind.PAPER,
        reference,
        (request, opened) ->
            seen(new CaseViews(request).ofCase(opened, Optional.empty()))
                .flatMap(
                    view ->
                        to.apply(view)
                            .map(
                                one ->
                                    new LetterText(view, one, Civil.dayOf(request.now())).paper())),
        (request, row, shown) ->
            request.readings().paper(request.caller(), kind.title(), false, row.id()));
  }

  /** Returns empty while the user still has to make a required declaration. */
  private static Optional<CaseView> seen(CaseView view) {
    return Optional.of(view).filter(its -> its.toDeclare().isEmpty() && !its.isLimited());
  }
}

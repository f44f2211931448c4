package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * Asks which case a typed referral or a duplicate joins, and then shows the form that adds it.
 *
 * @param cases finds a case that the user can open
 * @param similar the cases that seem to be about the same family
 */
public record JoiningPages(
    Page layout,
    JoiningSource source,
    SentReferral sent,
    Function<String, Optional<CaseView>> cases,
    Supplier<List<Link>> similar) {
  private static final Control<String> CASE =
      Control.text("case", "The reference", 200).required("Enter the reference of the case");

  /** The page that asks which case. */
  public record View(JoiningSource source, List<Link> similar) {}

  /** Links to the cases that a search for the referral's people has found. */
  static List<Link> links(JoiningSource source, List<ListRows.CaseRow> found) {
    return found.stream()
        .filter(
            row ->
                !row.reference().equals(source.closes())
                    && !row.status().equals(JournalWriter.MISTAKE)
                    && !row.wasPassedOn())
        .map(
            row ->
                Link.to(
                    "Case "
                        + row.reference()
                        + ", referred on "
                        + LondonTime.format(row.received().day()),
                    url(source, row.reference())))
        .toList();
  }

  private static String url(JoiningSource source, String reference) {
    return source.action() + "?case=" + Urls.encode(reference);
  }

  Response show(String target) {
    return target.isEmpty()
        ? choice().show()
        : withForm(
            FormData.empty().with(CASE.name(), target),
            form -> form.flow().show(form.suggestions()));
  }

  /** Handles either page. */
  Response submit(
      FormData data,
      BiFunction<PublicReferralCommand.AddReferral, CommandOptions, Outcome<?>> command) {
    return withForm(
        data,
        form ->
            data.is("do", "choose")
                ? PageResponses.redirectTo(url(source, form.target().reference()))
                : form.flow()
                    .submit(
                        data,
                        options -> command.apply(form.command(data), options).map(done -> true),
                        form.next(data),
                        form.message(data)));
  }

  private Response withForm(FormData data, Function<AddReferralForm, Response> action) {
    return choice()
        .ifValid(
            data,
            () -> {
              Optional<CaseView> target =
                  cases.apply(CASE.get(data)).filter(view -> view.assessment().matter().isEmpty());
              if (target.isEmpty()) {
                return reject(data, "Enter the reference of a case that you can open");
              }
              CaseView view = target.get();
              if (view.reference().equals(source.closes())) {
                return reject(data, "That is this case. Enter the reference of the case to keep");
              }
              return view.toDeclare().isEmpty()
                  ? action.apply(new AddReferralForm("", sent, view, source))
                  : CaseHeader.redirectToDeclarations(view);
            });
  }

  private Response reject(FormData data, String message) {
    return choice().reject(data, List.of(FieldError.input(CASE.name(), message)));
  }

  private FormFlow choice() {
    return FormFlow.of("cases/referral/join.vm", layout, form -> new View(source, similar.get()))
        .controls(CASE);
  }
}

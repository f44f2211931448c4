package org.candour.web.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileView;
import org.candour.casework.files.FilesView;
import org.candour.casework.files.Where;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.edge.AtMost;
import org.candour.journal.StepOf;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/**
 * The page of an agency's return, which several users can save as a draft, and which can then be
 * sent or withdrawn.
 */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return")
@Controller
@RequestScoped
public class ReturnController {
  private static final int CONFLICT = 409;
  private static final int REFUSED = 422;

  @Inject Casework casework;
  @Inject Attachments attachments;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  /**
   * Redirects to the return of the caller's agency, or to the case if they represent none. Emails
   * link here.
   */
  @GET
  public Response theirs(@Context SecurityContext security) {
    Who who = PageCallers.who(partnership, security);
    if (!casework.access().opens(who, reference)) {
      throw new NotFoundException();
    }
    String address = Addresses.of("p", partnership, "cases", reference);
    return Pages.goTo(
        casework
            .returns()
            .agency(who, reference, review, step)
            .map(
                agency ->
                    address
                        + Addresses.of("reviews", review, "steps", step)
                        + Addresses.of("return", agency))
            .orElse(address));
  }

  @GET
  @Path("{agency}")
  public Response form(
      @PathParam("agency") String agency,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Who who = PageCallers.who(partnership, security);
    return show(200, who, open(who, agency), Submitted.nothing(), List.of(), done);
  }

  /**
   * Saves, sends or withdraws the return, handles its approval, or continues to the files or
   * chronology, according to the {@code do} field.
   */
  @POST
  @Path("{agency}")
  @AtMost(SentForm.NARRATIVES)
  public Response write(
      @PathParam("agency") String agency,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    Who who = PageCallers.who(partnership, security);
    ReturnView view = open(who, agency);
    Submitted said = new Submitted(form);
    ReturnForm filled = new ReturnForm(view, said);
    return switch (said.text("do")) {
      case "answer" ->
          carryOut(
              who,
              filled,
              filled.answer(Optional.of(said.text(ReturnForm.OPTION)), Map.of()),
              Done.RETURN_SENT);
      case "take-back" ->
          carryOut(
              who,
              filled,
              new Command.TakeBackReturn(review, step, agency),
              Done.RETURN_TAKEN_BACK);
      case "send" -> send(who, filled);
      case "chronology" ->
          saveAnd(who, filled, ReturnPage.address(filled.view()) + ChronologyPage.BELOW);
      case "files" -> saveAnd(who, filled, ReturnPage.files(filled.view()));
      case "ask" -> ask(who, filled);
      case "hand-back" -> carryOut(who, filled, filled.handBack(), Done.HANDED_BACK);
      default -> save(who, filled);
    };
  }

  private Response save(Who who, ReturnForm filled) {
    if (!filled.wrong().isEmpty()) {
      int status = filled.overtaken().isEmpty() ? REFUSED : CONFLICT;
      return show(status, who, filled.view(), filled.said(), filled.wrong(), null);
    }
    return filled
        .save()
        .map(command -> carryOut(who, filled, command, Done.RETURN_SAVED))
        .orElseGet(() -> Pages.goTo(ReturnPage.address(filled.view()), Done.RETURN_SAVED));
  }

  /** Saves the form, then redirects to another page of the return. */
  private Response saveAnd(Who who, ReturnForm filled, String address) {
    Response saved = save(who, filled);
    return saved.getStatus() == Response.Status.SEE_OTHER.getStatusCode()
        ? Pages.goTo(address)
        : saved;
  }

  /** Saves the form, then asks a manager to approve the whole return. */
  private Response ask(Who who, ReturnForm filled) {
    if (filled.option().isEmpty() && !filled.options().isEmpty()) {
      FieldError choose = FieldError.input(ReturnForm.OPTION, "Choose how your agency answers");
      return show(REFUSED, who, filled.view(), filled.said(), List.of(choose), null);
    }
    if (filled.ask().isEmpty()) {
      FieldError choose = FieldError.input(ReturnForm.MANAGER, "Choose who agrees to it");
      return show(REFUSED, who, filled.view(), filled.said(), List.of(choose), null);
    }
    Response saved = save(who, filled);
    if (saved.getStatus() != Response.Status.SEE_OTHER.getStatusCode()) {
      return saved;
    }
    ReturnForm now = new ReturnForm(open(who, filled.view().at().agency()), filled.said());
    return carryOut(who, now, now.ask().orElseThrow(), Done.ASKED_TO_AGREE);
  }

  private Response send(Who who, ReturnForm filled) {
    if (!filled.wrong().isEmpty()) {
      return save(who, filled);
    }
    if (!filled.seenAll()) {
      FieldError unseen =
          FieldError.input(
              "",
              "A colleague changed this while you had it open. It stands below as it is now, with"
                  + " what you wrote. Read it and send it again");
      return show(CONFLICT, who, filled.view(), filled.said(), List.of(unseen), null);
    }
    if (filled.option().isEmpty() && !filled.options().isEmpty()) {
      FieldError choose = FieldError.input(ReturnForm.OPTION, "Choose how your agency answers");
      return show(REFUSED, who, filled.view(), filled.said(), List.of(choose), null);
    }
    if (filled.tellsNothing() && files(who, filled.view().at()).isEmpty()) {
      FieldError empty =
          FieldError.input(
              "",
              "Nothing is written or attached yet. Write what your agency knows or attach a file,"
                  + " or choose an answer under “Is there nothing to tell?”");
      return show(REFUSED, who, filled.view(), filled.said(), List.of(empty), null);
    }
    return carryOut(who, filled, filled.send(), Done.RETURN_SENT);
  }

  private Response carryOut(Who who, ReturnForm filled, Command.OnReturn command, Done done) {
    Terms terms = TermsFields.terms(filled.said());
    return OutcomePage.of(
        casework.returns().on(who, reference, command, terms),
        now -> Pages.goTo(ReturnPage.address(filled.view()), done),
        (status, reasons) -> {
          ReturnForm now = new ReturnForm(open(who, command.agency()), filled.said());
          List<FieldError> wrong =
              status == CONFLICT && !now.overtaken().isEmpty()
                  ? now.overtaken()
                  : reasons.stream().map(now::wrong).toList();
          return show(status, who, now.view(), now.said(), wrong, null);
        });
  }

  private ReturnView open(Who who, String agency) {
    return casework
        .returns()
        .view(who, new ReturnAt(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      Who who,
      ReturnView view,
      Submitted said,
      List<FieldError> wrong,
      @Nullable String done) {
    return pages.show(
        status,
        "returns/return.vm",
        CaseHead.below(view.inCase(), "Answer for " + view.agencyName())
            .failing(!wrong.isEmpty())
            .saying(Done.words(done)),
        ReturnPage.of(view, files(who, view.at()), said, wrong, casework.now()));
  }

  private List<FileView> files(Who who, ReturnAt at) {
    FilesView all =
        attachments.list(who, new Where.InCase(reference)).orElseThrow(NotFoundException::new);
    return all.files().stream()
        .filter(file -> file.of().equals(Optional.of(new StepOf(at.review(), at.step()))))
        .filter(file -> file.agency().equals(Optional.of(at.agency())))
        .toList();
  }
}

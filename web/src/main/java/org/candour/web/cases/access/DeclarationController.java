package org.candour.web.cases.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.DeclarationService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Collects the declarations that a user must make before any part of a case is shown. */
@Path("p/{partnership}/cases/{reference}/declare")
@Controller
@RequestScoped
public class DeclarationController extends AbstractController {
  private static final String FIELD = "declarations";

  @Inject AccessService accessService;
  @Inject DeclarationService declarationService;

  /** The page to return to afterwards. */
  @QueryParam("next")
  @DefaultValue("")
  String next = "";

  /** The person whose declarations the business unit records; empty for the user's own. */
  @QueryParam("person")
  @DefaultValue("")
  String person = "";

  @GET
  public Response form(@QueryParam("done") @Nullable String done) {
    return show(200, openCase(), Set.of(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  public Response declare(FormData formData) {
    CaseView view = openCase();
    Caller caller = view.caller();
    Set<String> declared = Set.copyOf(formData.all(FIELD));
    Optional<PersonId> other = otherPerson(view);
    if (declared.isEmpty()
        || !DeclarationPage.required(view, other).stream()
            .allMatch(it -> declared.contains(it.id()))) {
      return show(
          422,
          view,
          declared,
          List.of(
              FieldError.input(
                  FIELD, "Confirm every statement, or declare a conflict of interest")),
          "");
    }
    AccessCommand command =
        new AccessCommand.Declare(other.orElse(caller.user().person()), declared);
    return OutcomePage.of(
        accessService.execute(
            caller.user(), reference, command, CommandOptionFields.options(formData)),
        done -> PageResponses.redirectTo(returnUrl(view), FlashMessage.DECLARED),
        (status, reasons) ->
            show(
                status,
                openCase(),
                declared,
                reasons.stream().map(r -> FieldError.of(r, FIELD)).toList(),
                ""));
  }

  private Optional<PersonId> otherPerson(CaseView view) {
    if (person.isEmpty()) {
      return Optional.empty();
    }
    if (!view.caller().inBusinessUnit() || !view.names().containsKey(person)) {
      throw new NotFoundException();
    }
    return Optional.of(new PersonId(person));
  }

  private String returnUrl(CaseView view) {
    return DeclarationLinks.returnPath(view.caller(), next)
        .orElse(CaseHeader.url(view.caller(), view.reference()));
  }

  private Response show(
      int status, CaseView view, Set<String> ticked, List<FieldError> errors, String banner) {
    Optional<PersonId> other = otherPerson(view);
    if (DeclarationPage.required(view, other).isEmpty()) {
      return PageResponses.redirectTo(returnUrl(view));
    }
    return PageResponses.show(
        status,
        "access/declare.vm",
        CaseHeader.subpage(view, "Declare any interests")
            .withBanner(banner)
            .failing(!errors.isEmpty()),
        DeclarationPage.of(
            view,
            declarationService.names(view.caller().user(), reference).orElse(List.of()),
            other,
            returnUrl(view),
            ticked,
            errors));
  }
}

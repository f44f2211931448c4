package org.candour.web.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Collects the declarations that a user must make before any part of a case is shown. */
@Path("p/{partnership}/cases/{reference}/declare")
public class DeclarationController extends AbstractPageController {
  private static final String FIELD = "declarations";
  private static final String INCOMPLETE =
      "Confirm every statement, or declare a conflict of interest";

  @Inject AccessService accessService;

  /** The page to return to afterwards. */
  @QueryParam("next")
  @DefaultValue("")
  String next = "";

  /** The person whose declarations the business unit records; empty for the user's own. */
  @QueryParam("person")
  @DefaultValue("")
  String person = "";

  @GET
  public Response form() {
    CaseView view = openCase();
    return required(view).isEmpty() ? PageResponses.redirectTo(returnUrl(view)) : flow(view).show();
  }

  @POST
  public Response declare(FormData data) {
    CaseView view = openCase();
    PersonId declarer = otherPerson(view).orElse(view.caller().user().person());
    Response response =
        flow(view)
            .reloading(() -> flow(openCase()))
            .submit(
                data,
                options ->
                    accessService.execute(
                        user(),
                        reference,
                        new AccessCommand.MakeDeclarations(declarer, Set.copyOf(data.all(FIELD))),
                        options),
                returnUrl(view),
                FlashMessage.DECLARED);
    // With nothing left to declare, there is no form to show again.
    return response.hasEntity() && required(view).isEmpty()
        ? PageResponses.redirectTo(returnUrl(view))
        : response;
  }

  private List<String> required(CaseView view) {
    return DeclarationPage.required(view, otherPerson(view)).stream()
        .map(CaseAccessRules.Declaration::id)
        .toList();
  }

  private Optional<PersonId> otherPerson(CaseView view) {
    if (person.isEmpty()) {
      return Optional.empty();
    }
    require(view.caller().canActForOthers() && view.names().containsKey(person));
    return Optional.of(new PersonId(person));
  }

  private String returnUrl(CaseView view) {
    return DeclarationLinks.returnPath(view.caller(), next).orElse(CaseHeader.url(view));
  }

  private FormFlow flow(CaseView view) {
    Control<List<String>> statements =
        Control.checkboxes(FIELD)
            .required(INCOMPLETE)
            .check(ticked -> ticked.containsAll(required(view)), INCOMPLETE);
    return FormFlow.of(form -> page(view)).controls(statements).refusalsAt(FIELD);
  }

  private FormPage page(CaseView view) {
    AccessService.Briefing briefing = found(accessService.briefing(user(), reference));
    return new FormPage(
        "access/declare.vm",
        CaseHeader.subpage(view, "Declare any interests"),
        DeclarationPage.of(view, briefing, otherPerson(view), returnUrl(view)));
  }
}

package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.records.erasure.AbstractErasureController;
import org.candour.web.records.erasure.ErasureForm;

/** Erases a name, a declaration or a reason from the partnership's own journal. */
@Path("p/{partnership}/people/erase/{place: \\d{1,9}}")
public class PeopleErasureController extends AbstractErasureController<Caller> {
  @Inject PeopleService peopleService;
  @Inject AuditTrailService auditTrailService;

  @PathParam("place")
  long sequence;

  @Override
  protected Caller open() {
    return caller();
  }

  @Override
  protected ErasureScope scope() {
    return new ErasureScope.Partnership();
  }

  @Override
  protected Page layout(Caller caller) {
    return PeopleUrls.subpage(caller, "Erase answers");
  }

  @Override
  protected Outcome<?> erase(Caller caller, ErasureCommand.Erase command, CommandOptions options) {
    return peopleService.execute(caller.user(), command, options);
  }

  @Override
  protected String returnUrl(Caller caller, ErasureForm form) {
    return PeopleUrls.people(caller);
  }

  @Override
  protected ErasureForm buildForm(Caller caller, FormData formData) {
    PeopleHistory history = found(auditTrailService.ofPartnership(caller.user()));
    return found(new PeopleErasure(history, caller).form(sequence, formData));
  }
}

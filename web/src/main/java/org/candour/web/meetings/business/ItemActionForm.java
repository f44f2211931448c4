package org.candour.web.meetings.business;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.meetings.business.BusinessService;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/** The fields that add an action to an item. */
public final class ItemActionForm {
  private static final Control<String> DESCRIPTION =
      Control.text("what").required("Enter what needs to be done");
  private static final Control<String> OWNER = Control.text("owner").required("Select an owner");
  private static final Control<LocalDate> DUE =
      Control.date("by", "The due date").required("Enter the due date");
  private static final List<String> FIELDS =
      List.of("what", "owner", "by-day", "by-month", "by-year");
  public static final List<Control<?>> CONTROLS = List.of(DESCRIPTION, OWNER, DUE);

  private ItemActionForm() {}

  public static boolean hasInput(FormData data) {
    return FIELDS.stream().anyMatch(field -> !data.text(field).isEmpty());
  }

  public static FormData cleared(FormData data) {
    return BusinessPages.without(data, FIELDS);
  }

  static Option option(BusinessService.ActionOwner owner) {
    if (owner.person().isEmpty()) {
      return new Option(owner.agency(), owner.agencyName());
    }
    return new Option(
        owner.agency() + "/" + owner.person().get().value(),
        owner.agencyName() + ": " + owner.name());
  }

  public static BusinessCommand command(String item, FormData data) {
    String[] owner = OWNER.get(data).split("/", 2);
    Optional<PersonId> person = owner.length > 1 ? PersonId.of(owner[1]) : Optional.empty();
    return new BusinessCommand.AgreeItemActions(
        item,
        List.of(
            new ActionCommand.AgreeActions.Agreed(
                DESCRIPTION.get(data), owner[0], person, DUE.get(data))));
  }
}

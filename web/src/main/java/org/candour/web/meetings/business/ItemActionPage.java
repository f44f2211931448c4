package org.candour.web.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/** View model of the form that adds an action to an item. */
public record ItemActionPage(
    String title,
    String back,
    List<Pick> owners,
    Question.Parts by,
    FormData form,
    String key,
    ErrorSummary errors) {

  static ItemActionPage of(
      BusinessView view,
      BusinessView.Item item,
      List<BusinessService.ActionOwner> owners,
      FormData form,
      List<FieldError> errors) {
    return new ItemActionPage(
        item.title(),
        AbstractBusinessController.itemUrl(view, item),
        owners.stream().map(owner -> pick(owner, form)).toList(),
        Question.Parts.of("by", form),
        form,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private static Pick pick(BusinessService.ActionOwner owner, FormData form) {
    String value = owner.agency() + owner.person().map(person -> "/" + person.value()).orElse("");
    return new Pick(
        value,
        owner.agencyName() + (owner.person().isPresent() ? ": " + owner.name() : ""),
        form.is("owner", value));
  }

  static List<FieldError> validate(FormData form) {
    List<FieldError> errors = new ArrayList<>();
    if (form.text("what").isEmpty()) {
      errors.add(FieldError.input("what", "Enter what needs to be done"));
    }
    if (form.text("owner").isEmpty()) {
      errors.add(FieldError.input("owner", "Select an owner"));
    }
    DateInput by = DateInput.read("by", form);
    if (by.when().isEmpty()) {
      errors.add(
          FieldError.input(
              "by",
              by.errors().map(error -> "The due date " + error).orElse("Enter the due date")));
    }
    return errors;
  }

  static BusinessCommand command(String item, FormData form) {
    String[] owner = form.text("owner").split("/", 2);
    return new BusinessCommand.AgreeItemActions(
        item,
        List.of(
            new ActionCommand.AgreeActions.Agreed(
                form.text("what"),
                owner[0],
                owner.length > 1 ? PersonId.of(owner[1]) : Optional.empty(),
                DateInput.read("by", form).when().orElseThrow().day())));
  }
}

package org.candour.web.cases.links;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.form.Option;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The controls that link cases, on their own page and beside a referral's duplicate warning. */
public final class CaseLinkControls {
  /** Followed by the reference of an earlier case, this names the reason for linking to it. */
  public static final String LINK_TO = "link-to-";

  static final Control<String> REFERENCE =
      Control.text("reference", "The reference", 40)
          .required("Enter the reference of the other case");
  static final Control<CaseLinkEvent.Relation> REASON = reason("reason");

  private CaseLinkControls() {}

  private static Control<CaseLinkEvent.Relation> reason(String name) {
    return Control.choice(
        name,
        List.of(CaseLinkEvent.Relation.values()),
        Enum::name,
        "Select how the cases are related");
  }

  /** Returns the reasons to choose from; none for a user who cannot link cases. */
  public static List<Option> reasons(Caller caller) {
    return Arrays.stream(CaseLinkEvent.Relation.values())
        .filter(reason -> caller.canChangeCases())
        .map(reason -> new Option(reason.name(), reason.label()))
        .toList();
  }

  /** Returns the errors in the links that a referral asks for. */
  public static List<FieldError> errorsInReferral(FormData data) {
    return chosen(data).flatMap(name -> reason(name).error(data).stream()).toList();
  }

  /** Returns the links that a referral asks for. */
  public static List<CaseLinkCommand.LinkCase> inReferral(FormData data) {
    return chosen(data)
        .map(
            name ->
                new CaseLinkCommand.LinkCase(
                    name.substring(LINK_TO.length()), reason(name).get(data)))
        .toList();
  }

  private static Stream<String> chosen(FormData data) {
    return data.carried().stream()
        .filter(field -> field.name().startsWith(LINK_TO) && !field.value().isBlank())
        .map(field -> field.name())
        .distinct();
  }
}

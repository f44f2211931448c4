package org.candour.api.cases.referral;

import java.util.Map;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.ContactWarning;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;

/** Reads the request to add a referral to a case. */
public final class AddReferralParser {
  private static final Map<String, PersonChoice.Place> PLACES =
      Map.of(
          "existing",
          PersonChoice.Place.EXISTING,
          "relative",
          PersonChoice.Place.RELATIVE,
          "subject",
          PersonChoice.Place.SUBJECT,
          "left-out",
          PersonChoice.Place.LEFT_OUT);

  private AddReferralParser() {}

  public static PublicReferralCommand.AddReferral parse(String referral, JsonRequest json) {
    return parse(referral, json.text("case"), json);
  }

  /** Reads the choices about people and warnings, for a case that is known. */
  static PublicReferralCommand.AddReferral parse(
      String referral, String caseReference, JsonRequest json) {
    return new PublicReferralCommand.AddReferral(
        referral,
        caseReference,
        json.objects(
            "people",
            choice ->
                new PersonChoice(
                    choice.text("person"),
                    choice.oneOf("as", PLACES, PersonChoice.Place.LEFT_OUT),
                    choice.optionalText("member"),
                    choice.optionalText("relationship"))),
        json.objects(
            "warnings",
            warning ->
                new ContactWarning(
                    warning.text("person"),
                    warning.flag("doNotContact"),
                    warning.optionalNarrative("safetyWarning"),
                    warning.optionalFlag("hideAddress"))));
  }
}

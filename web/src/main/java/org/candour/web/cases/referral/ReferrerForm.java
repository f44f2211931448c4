package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.ReferrerEmailCheck;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.Agency;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.engine.referrals.CaseReferral;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * The part of a referral that says who is making it.
 *
 * @param user empty on the public form
 */
record ReferrerForm(
    Framework framework, ReviewType type, Optional<Caller> user, FormData formData) {
  /** The option for an organisation that is not listed. No agency's id has an underscore. */
  static final Option UNLISTED =
      new Option("_unlisted", "Another organisation, such as a care home");

  private boolean onBehalf() {
    return user.filter(Caller::canActForOthers).isPresent();
  }

  private boolean allowsUnlisted() {
    return user.isEmpty() ? type.referral().by().isEmpty() : onBehalf();
  }

  /**
   * A user refers for their own agency, the business unit for any, and a visitor for one that the
   * policy allows.
   */
  private List<Agency> agencies() {
    return user.map(
            caller ->
                framework.agencies().values().stream()
                    .filter(agency -> caller.canActFor(agency.id()))
                    .toList())
        .orElseGet(() -> new PublicReferralRules(framework).agencies(type));
  }

  ReferralSectionPage.ReferrerSection section() {
    List<Option> options = new ArrayList<>();
    agencies().forEach(agency -> options.add(new Option(agency.id(), agency.name())));
    if (allowsUnlisted()) {
      options.add(UNLISTED);
    }
    String chosen = chosen();
    return new ReferralSectionPage.ReferrerSection(
        options.stream()
            .map(
                option ->
                    new Question.Pick(option.id(), option.label(), option.id().equals(chosen)))
            .toList(),
        user.isEmpty(),
        onBehalf());
  }

  /** Defaults to the only agency that can refer. */
  private String chosen() {
    String sent = formData.text("agency");
    return sent.isEmpty() && !allowsUnlisted() && agencies().size() == 1
        ? agencies().get(0).id()
        : sent;
  }

  /**
   * Fills in an earlier referral's sender, or else the only agency that may refer for this type.
   */
  FormData suggestedFrom(CaseReferral earlier) {
    List<String> permitted =
        new PublicReferralRules(framework).agencies(type).stream().map(Agency::id).toList();
    if (!onBehalf()) {
      return formData;
    }
    if (!type.referral().by().isEmpty() && !permitted.contains(earlier.agency())) {
      return permitted.size() == 1 ? formData.with("agency", permitted.get(0)) : formData;
    }
    FormData data =
        formData.with("agency", earlier.agency().isEmpty() ? UNLISTED.id() : earlier.agency());
    return Referrer.detail(earlier.answers(), Referrer.ORGANISATION)
        .filter(name -> earlier.agency().isEmpty())
        .map(name -> data.with(Referrer.ORGANISATION, name))
        .orElse(data);
  }

  String agency() {
    return agencyOf(chosen());
  }

  static String agencyOf(String option) {
    return option.equals(UNLISTED.id()) ? Appointment.NO_AGENCY : option;
  }

  Map<String, Value> details() {
    Map<String, Value> details = new LinkedHashMap<>();
    for (Field field : Referrer.FIELDS) {
      String typed = formData.text(field.id());
      if (!typed.isEmpty()) {
        details.put(
            field.id(),
            new Value.Text(
                field.id().equals(Referrer.EMAIL) ? WorkEmailAddress.extract(typed) : typed));
      }
    }
    return details;
  }

  List<FieldError> errors() {
    List<Reason> reasons = new ArrayList<>();
    if (allowsUnlisted() && chosen().equals(UNLISTED.id())) {
      Referrer.missingOrganisation(details()).ifPresent(reasons::add);
    } else if (!isKnown(chosen())) {
      reasons.add(Reason.input("agency", "Select the agency making the referral"));
    } else if (user.isEmpty() && standsForOrganisations(chosen())) {
      Referrer.missingOrganisation(details()).ifPresent(reasons::add);
    }
    if (user.isEmpty()) {
      reasons.addAll(Referrer.missing(details()));
    }
    reasons.addAll(Referrer.validate(details()));
    ReferrerEmailCheck.of(details()).ifPresent(reasons::add);
    return reasons.stream()
        .map(reason -> FieldError.of(reason, reason.field().orElse("")))
        .toList();
  }

  /** An agency such as "Schools and colleges" does not say which of them is referring. */
  private boolean standsForOrganisations(String id) {
    return framework.agencies().values().stream()
        .anyMatch(agency -> agency.parent().equals(Optional.of(id)));
  }

  /**
   * The engine tells a user why they cannot refer for another agency. A visitor must not learn that
   * it exists.
   */
  private boolean isKnown(String id) {
    return user.isPresent()
        ? framework.agencies().containsKey(id)
        : agencies().stream().anyMatch(agency -> agency.id().equals(id));
  }
}

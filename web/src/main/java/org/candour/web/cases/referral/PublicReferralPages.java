package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.application.cases.referral.OpenReferralForm;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.domain.body.Agency;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.web.common.OptionCard;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Builds the pages of a public referral form that a signed-in referrer does not see. */
public record PublicReferralPages(
    String partnership, OpenReferralForm open, boolean hasMailServer) {
  /** View model of the first question or, without topics, of the choice between types. */
  public record Start(
      List<Option> topics, List<OptionCard> types, String back, String from, Guidance guidance) {}

  /** What a visitor is told before any question, on whichever page comes first. */
  public record Guidance(String signIn, String telephone, String warning) {}

  /**
   * View model of the receipt.
   *
   * @param delete the URL that deletes it; empty if it is not kept
   */
  public record Receipt(
      String reference,
      String received,
      List<String> files,
      boolean repeat,
      boolean emailed,
      String telephone,
      String delete) {
    public String fileCount() {
      return Plural.count(files.size(), "file");
    }
  }

  /** View model of a form that is off, with what had been typed into it. */
  public record Closed(List<AnswerLine> typed, String delete) {}

  /** Asks what the referral is about, and then which review, wherever there is a choice. */
  Response start(String about, boolean submitted, String from) {
    List<ReferralTopic> topics = ReferralTopic.offered(open.types());
    Optional<ReferralTopic> chosen =
        topics.stream().filter(topic -> topic.option(open.types()).id().equals(about)).findFirst();
    List<OptionCard> types =
        chosen.map(topic -> topic.among(open.types())).orElse(open.types()).stream()
            .map(type -> new OptionCard(type.name(), describe(type), href(type, from)))
            .toList();
    if (types.size() == 1) {
      return PageResponses.redirectTo(types.get(0).href());
    }
    Start start =
        new Start(
            chosen.isPresent() || topics.size() == 1
                ? List.of()
                : topics.stream().map(topic -> topic.option(open.types())).toList(),
            types,
            chosen.isPresent() ? url() + (from.isEmpty() ? "" : "?from=" + Urls.encode(from)) : "",
            from,
            guidance());
    FormFlow flow =
        FormFlow.of(
            "cases/referral/public-start.vm", Page.plain("Refer a case for review"), form -> start);
    return submitted && !start.topics().isEmpty()
        ? flow.reject(
            FormData.empty(),
            List.of(FieldError.input("about", "Select what the referral is about")))
        : flow.show();
  }

  Guidance guidance() {
    return new Guidance(
        "/sign-in?to=" + Urls.of("p", partnership, "refer"),
        open.telephone(),
        open.full() ? "This form cannot take referrals at the moment. " + open.otherWay() : "");
  }

  /** Choosing the same type again returns to the draft from which the visitor went back. */
  private String href(ReviewType type, String from) {
    return from.matches(Pattern.quote(type.id()) + "/" + ReferralJourney.ID)
        ? url() + "/" + from + "/" + ReferralStep.YOU.slug()
        : url() + Urls.of(type.id());
  }

  private String describe(ReviewType type) {
    if (type.referral().by().isEmpty()) {
      return type.rule().text();
    }
    return type.rule().text()
        + " Who can refer: "
        + new PublicReferralRules(open.framework())
            .agencies(type).stream().map(Agency::name).collect(Collectors.joining(", "))
        + ".";
  }

  Response receipt(ReferralReceipt receipt, String delete) {
    return PageResponses.show(
        "cases/referral/public-receipt.vm",
        Page.plain("Referral received"),
        new Receipt(
            receipt.reference(),
            LondonTime.format(receipt.received()),
            receipt.files(),
            receipt.repeat(),
            receipt.emailed() && hasMailServer,
            open.telephone(),
            delete));
  }

  /**
   * Answers a request for a form that is off or never existed alike, and gives back what was typed.
   */
  static Response closed(FormData typed, String delete) {
    return PageResponses.show(
        Response.Status.NOT_FOUND.getStatusCode(),
        "cases/referral/public-closed.vm",
        Page.plain("This form is not taking referrals"),
        new Closed(ReferralAnswersPage.asTyped(typed), delete));
  }

  private String url() {
    return ReferralUrls.publicForm(partnership);
  }
}

package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.cases.files.FileSize;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.OpenReferralForm;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.domain.body.Agency;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.web.common.OptionCard;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormPage;

/** Builds the pages of a public referral form that is on. */
public record PublicReferralPages(String partnership, OpenReferralForm open) {
  /** View model of the advice and the choice of review. */
  public record Start(List<OptionCard> types, String signIn, String telephone, String warning) {}

  /** View model of the check page, which also takes the files. */
  public record Check(
      ReferralCheckPage answers,
      String email,
      String fileHint,
      long maxFileBytes,
      int maxFiles,
      String telephone) {}

  /** View model of the receipt. */
  public record Receipt(
      String reference, String received, boolean repeat, boolean emailed, String telephone) {}

  Response start() {
    List<OptionCard> types =
        open.types().stream()
            .map(type -> new OptionCard(type.name(), describe(type), url() + Urls.of(type.id())))
            .toList();
    return PageResponses.show(
        "cases/referral/public-start.vm",
        Page.plain("Refer a case for review"),
        new Start(
            types,
            "/sign-in?to=" + Urls.of("p", partnership, "refer"),
            open.telephone(),
            open.full()
                ? "This form cannot take referrals at the moment. " + open.otherWay()
                : ""));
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

  FormPage questions(ReferralForm form, List<FieldError> errors) {
    return new FormPage(
        "cases/referral/public-form.vm",
        Page.plain("Refer: " + form.type().name()),
        form.page(url(), errors));
  }

  FormPage check(ReferralForm form) {
    return new FormPage(
        "cases/referral/public-check.vm",
        Page.plain("Check your answers"),
        new Check(
            form.checkPage(url(), ReferralCheckPage.Warnings.NONE),
            Referrer.detail(form.command().answers(), Referrer.EMAIL).orElse(""),
            "Up to "
                + ReferralFileStore.MAX_FILES
                + " files of "
                + FileSize.format(open.largestFile())
                + " each, such as Word or PDF. Select them all at once",
            open.largestFile(),
            ReferralFileStore.MAX_FILES,
            open.telephone()));
  }

  Response receipt(ReferralReceipt receipt, boolean hasMailServer) {
    return PageResponses.show(
        "cases/referral/public-receipt.vm",
        Page.plain("Referral received"),
        new Receipt(
            receipt.reference(),
            LondonTime.format(receipt.received()),
            receipt.repeat(),
            receipt.emailed() && hasMailServer,
            open.telephone()));
  }

  private String url() {
    return ReferralUrls.publicForm(partnership);
  }
}

package org.candour.web.assurance.evidence;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.assurance.evidence.Evidence;
import org.candour.application.assurance.evidence.EvidenceArchive;
import org.candour.application.assurance.evidence.EvidenceService;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The two steps of downloading evidence: select it, then check what is left out. */
@Path("p/{partnership}/learning/evidence")
public class EvidenceController extends AbstractPageController {
  /** Enough for a reason for each of several thousand files. */
  private static final int MAX_FORM_BYTES = 512 * 1024;

  @Inject EvidenceService evidenceService;

  @GET
  public Response choose() {
    EvidenceService.Choices choices = found(evidenceService.choices(user()));
    return EvidenceForm.flow(choices)
        .show(EvidenceForm.answers(new FormData(query()), choices.today()));
  }

  @GET
  @Path("download")
  @RateLimited(RateLimit.COMPARISON)
  public Response check() {
    EvidenceService.Choices choices = found(evidenceService.choices(user()));
    FormData data = EvidenceForm.answers(new FormData(query()), choices.today());
    return check(choices, data, flow -> flow.show(data));
  }

  @POST
  @Path("download")
  @MaxBodySize(MAX_FORM_BYTES)
  @RateLimited(RateLimit.EXPORT)
  public Response download(FormData data) {
    EvidenceService.Choices choices = found(evidenceService.choices(user()));
    Map<String, Control<FileReason>> controls = EvidenceForm.reasons(data);
    FormFlow form = EvidenceForm.flow(choices).controls(List.copyOf(controls.values()));
    return form.ifValid(
        data,
        () -> {
          Map<String, FileReason> reasons = new HashMap<>();
          controls.forEach((file, control) -> reasons.put(file, control.get(data)));
          Outcome<EvidenceArchive> outcome =
              evidenceService.download(user(), EvidenceForm.selection(data), reasons);
          return outcome instanceof Outcome.Done<EvidenceArchive> done
              ? DownloadResponses.evidence(done.result())
              : check(
                  choices, data, flow -> flow.after(data, outcome, DownloadResponses::evidence));
        });
  }

  /** View model of how far the user's check or download has got. */
  public record ProgressPage(boolean underWay, int percent, String start) {}

  /** The other two pages show this one's progress bar while their form is being answered. */
  @GET
  @Path("progress")
  public Response progress() {
    Caller caller = caller();
    require(EvidenceService.isAllowed(caller));
    Optional<Integer> percent = evidenceService.progress(user());
    return PageResponses.show(
        "evidence/progress.vm",
        EvidenceForm.layout(caller, "Progress of your evidence"),
        new ProgressPage(percent.isPresent(), percent.orElse(0), EvidenceForm.url(caller)));
  }

  /** Continues with the second page, or shows the first again if the selection is refused. */
  private Response check(
      EvidenceService.Choices choices, FormData data, Function<FormFlow, Response> next) {
    FormFlow form = EvidenceForm.flow(choices);
    return form.ifValid(
        data,
        () ->
            form.after(
                data,
                evidenceService.check(user(), EvidenceForm.selection(data)),
                evidence -> next.apply(checkPage(evidence))));
  }

  static FormFlow checkPage(Evidence evidence) {
    return FormFlow.of(
        "evidence/check.vm",
        EvidenceForm.layout(evidence.caller(), "Check and download the evidence"),
        form -> EvidencePage.of(evidence));
  }
}

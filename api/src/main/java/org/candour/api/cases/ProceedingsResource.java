package org.candour.api.cases;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.packs.ProceedingsAnswer;

/** REST endpoint that reads what a case's full readers are told about parallel proceedings. */
@Path("partnerships/{partnership}/cases/{reference}/proceedings")
public class ProceedingsResource extends AbstractResource {

  @GET
  public ProceedingsResponse list() {
    CaseView view = openCase();
    require(!view.isLimited() && view.toDeclare().isEmpty());
    return new ProceedingsResponse(
        ProceedingsAnswer.in(view).stream().map(AnswerResponse::of).toList());
  }

  /** The answers, newest first. */
  public record ProceedingsResponse(List<AnswerResponse> proceedings) implements JsonResponse {}

  /** One answer, with who gave it and when. */
  public record AnswerResponse(
      Optional<String> title,
      String text,
      Optional<String> contact,
      Optional<String> telephone,
      String source,
      Optional<String> asAt) {

    static AnswerResponse of(ProceedingsAnswer answer) {
      return new AnswerResponse(
          JsonResponse.nonEmpty(answer.title()),
          answer.text(),
          JsonResponse.nonEmpty(answer.contact()),
          JsonResponse.nonEmpty(answer.telephone()),
          answer.source(),
          JsonResponse.nonEmpty(answer.date()));
    }
  }
}

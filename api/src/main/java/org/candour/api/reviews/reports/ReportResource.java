package org.candour.api.reviews.reports;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.reviews.documents.CommentCommandParser;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the report that a review sends to an outside body. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/report")
public class ReportResource extends AbstractResource {

  private static final int MAX_BODY_BYTES = 512 * 1024;

  @Inject ReportService reportService;

  @GET
  public Response read() {
    return responses().ok(found(reportService.view(user(), reference, review))).build();
  }

  /** Edits, submits, signs off or returns the report, as selected by {@code do}. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response write(JsonRequest json) {
    TenantUser user = caller().user();
    ReportCommand command = ReportCommandParser.read(json, review);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return responses()
        .toResponse(reportService.execute(user, reference, keepingText(command), options));
  }

  /** Returns the comments, with the latest copy that was sent or the one in {@code version}. */
  @GET
  @Path("comments")
  public ReportCommentsResponse comments(@QueryParam("version") @Nullable String version) {
    return ReportCommentsResponse.of(
        found(reportService.comments(user(), reference, review, number(version))));
  }

  private static Optional<Integer> number(@Nullable String version) {
    if (version != null && !version.matches("[0-9]{1,9}")) {
      throw InvalidRequestException.of("version", "“version” must be a whole number.");
    }
    return Optional.ofNullable(version).map(Integer::valueOf);
  }

  /**
   * Sends the report for comment, comments on it or answers a comment, as selected by {@code do}.
   */
  @POST
  @Path("comments")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response comment(JsonRequest json) {
    TenantUser user = caller().user();
    CommentCommand command = CommentCommandParser.readOnReport(json, review);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        reportService.comment(user, reference, command, options), ReportCommentsResponse::of);
  }

  @GET
  @Path("word")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(@QueryParam("version") @Nullable String version) {
    return DownloadResponses.word(paper(version));
  }

  @GET
  @Path("pdf")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response pdf(@QueryParam("version") @Nullable String version) {
    return DownloadResponses.pdf(paper(version));
  }

  private GeneratedPaper paper(@Nullable String version) {
    Optional<Integer> signed = number(version);
    return found(
        signed.isPresent()
            ? reportService.signedPaper(user(), reference, review, signed.get())
            : reportService.paper(user(), reference, review));
  }

  /**
   * A request that only answers questions or lists recommendations does not clear the section's
   * text.
   */
  private ReportCommand keepingText(ReportCommand command) {
    if (!(command instanceof ReportCommand.SaveReportSection save)
        || (save.answers().isEmpty() && save.recommendations().isEmpty())
        || !save.text().orElse("").isEmpty()) {
      return command;
    }
    Optional<String> text =
        reportService
            .view(user(), reference, review)
            .flatMap(report -> report.section(save.section()))
            .map(ReportSection::text);
    return new ReportCommand.SaveReportSection(
        review,
        save.section(),
        text,
        save.revision(),
        save.answers(),
        false,
        save.recommendations());
  }

  private static OutcomeResponses<ReportView> responses() {
    return new OutcomeResponses<>(ReportResponse::of, report -> report.caseView().tag());
  }
}

package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.api.edge.AnswerTag;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Compressed;
import org.candour.api.edge.Params;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.framework.Framework;
import org.jspecify.annotations.Nullable;

/** REST endpoint for a partnership's cases. */
@Path("partnerships/{partnership}/cases")
@Produces(MediaType.APPLICATION_JSON)
@Compressed
@RequestScoped
public class CasesResource {
  private static final Settled<CaseView> SETTLED = new Settled<>(CaseBody::of, CaseView::tag);

  /** Body size limit in bytes. A referral or entry may contain several narratives. */
  private static final int NARRATIVES = 256 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;
  @Inject InstantSource clock;

  /**
   * Returns a page of cases, newest first; {@code text} filters by reference prefix. With {@code
   * since}, returns the cases changed after that cursor.
   */
  @GET
  public CaseRows list(
      @PathParam("partnership") String partnership,
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("page") @Nullable String page,
      @QueryParam("since") @Nullable String since) {
    Who who = callers.caller(partnership).who();
    return Params.mark("since", since)
        .map(mark -> CaseRows.changed(casework.lists().changed(who, mark)))
        .orElseGet(() -> CaseRows.of(casework.lists().casesFrom(who, text, Params.page(page))));
  }

  /** Creates a case and its first review from a referral. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  @Paced(Pace.REFERRAL)
  public Response refer(
      @PathParam("partnership") String partnership,
      Form form,
      @Context HttpHeaders headers,
      @Context UriInfo here) {
    Framework framework = callers.caller(partnership).framework();
    Command.Refer referral = CaseForms.referral(form, framework);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return SETTLED.created(
        casework.cases().refer(callers.in(partnership), referral, terms),
        here,
        CaseView::reference);
  }

  /** Returns a case with its assessment, as known now or at an earlier instant. */
  @GET
  @Path("{reference}")
  public Response one(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @QueryParam("knownAt") @Nullable String knownAt,
      @Context HttpHeaders headers) {
    CaseView view = read(partnership, reference, knownAt);
    return AnswerTag.answer(CaseBody.of(view), knownAt, headers).tag(view.tag()).build();
  }

  /** Returns only the named parts of a case. */
  @GET
  @Path("{reference}/parts")
  public Response parts(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @QueryParam("only") @Nullable String only,
      @QueryParam("knownAt") @Nullable String knownAt,
      @Context HttpHeaders headers) {
    CaseParts.Only asked = CaseParts.Only.of(only);
    CaseView view = read(partnership, reference, knownAt);
    return AnswerTag.answer(asked.from(CaseBody.of(view)), knownAt, headers)
        .tag(view.tag())
        .build();
  }

  /** Loads the case. Access is checked and logged however little of it is returned. */
  private CaseView read(String partnership, String reference, @Nullable String knownAt) {
    Who who = callers.in(partnership);
    Optional<Instant> at = Params.past("knownAt", knownAt, clock.instant());
    return at.flatMap(instant -> casework.cases().view(who, reference, instant))
        .or(() -> at.isPresent() ? Optional.empty() : casework.cases().view(who, reference))
        .filter(view -> !view.reference().isBlank()) // the case did not exist at that instant
        .orElseThrow(Stopped::notFound);
  }

  /** Executes the command selected by {@code do} and records its entry. */
  @POST
  @Path("{reference}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  public Response record(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      Form form,
      @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    CaseView view = casework.cases().view(who, reference).orElseThrow(Stopped::notFound);
    Command.OnCase command = CaseForms.read(form, view.framework());
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return SETTLED.answer(
        casework.cases().on(who, reference, command, TermsOf.resting(command, terms)));
  }
}

package org.candour.api.common.filter;

import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Map;
import java.util.function.Function;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.ProblemType;
import org.candour.api.common.problem.Problems;
import org.candour.application.common.command.Outcome;

/**
 * Maps a command's outcome to an HTTP response.
 *
 * @param body converts the state to a response body
 * @param tag returns the state's ETag
 */
public record OutcomeResponses<T>(Function<T, Object> body, Function<T, String> tag) {

  /** The response header that tells an author that some saved words will be withheld. */
  public static final String WORDS_WITHHELD = "Candour-Words-Withheld";

  /** Adds the headers that describe a success. */
  public static Response.ResponseBuilder noting(
      Outcome.Done<?> done, Response.ResponseBuilder response) {
    return done.wordsWithheld() ? response.header(WORDS_WITHHELD, "true") : response;
  }

  /** Returns the current state on success, otherwise a problem response. */
  public Response toResponse(Outcome<T> outcome) {
    return responseBuilder(outcome).build();
  }

  /** Returns 201 on success, with a {@code Location} below the request URL. */
  public Response created(Outcome<T> outcome, UriInfo uriInfo, Function<T, String> name) {
    Response.ResponseBuilder answer = responseBuilder(outcome);
    return outcome instanceof Outcome.Done<T> done
        ? answer
            .status(Response.Status.CREATED)
            .location(childLocation(uriInfo, name.apply(done.result())))
            .build()
        : answer.build();
  }

  /**
   * Returns only the path, because an absolute URL would echo the untrusted {@code Host} header.
   */
  private static URI childLocation(UriInfo uriInfo, String name) {
    URI whole = uriInfo.getAbsolutePathBuilder().path(name).build();
    return URI.create(whole.getRawPath());
  }

  private Response.ResponseBuilder responseBuilder(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return noting(done, ok(done.result()));
    }
    if (outcome instanceof Outcome.Refused<T> refused) {
      return Problems.toResponse(Problems.refused(refused.reasons()));
    }
    if (outcome instanceof Outcome.Changed<T> changed) {
      throw changed(changed.current());
    }
    throw outcome instanceof Outcome.KeyReused<T> ? keyReused() : ProblemException.notFound();
  }

  /** Maps the outcome of a command that has no ETag and no optimistic locking. */
  public static <T> Response withoutETag(
      Outcome<T> outcome, Response.Status status, Function<T, Object> body) {
    if (outcome instanceof Outcome.Done<T> done) {
      return noting(done, Response.status(status).entity(body.apply(done.result()))).build();
    }
    if (outcome instanceof Outcome.Refused<T> refused) {
      return Problems.toResponse(Problems.refused(refused.reasons())).build();
    }
    throw outcome instanceof Outcome.KeyReused<T> ? keyReused() : ProblemException.notFound();
  }

  /** Returns 200 on success, with no ETag. */
  public static <T> Response okWithoutETag(Outcome<T> outcome, Function<T, Object> body) {
    return withoutETag(outcome, Response.Status.OK, body);
  }

  /** Returns 201 on success, with a {@code Location} and no ETag, for an immutable resource. */
  public static <T> Response createdWithoutETag(
      Outcome<T> outcome, UriInfo uriInfo, Function<T, String> name, Function<T, Object> body) {
    Response answer = withoutETag(outcome, Response.Status.CREATED, body);
    return outcome instanceof Outcome.Done<T> done
        ? Response.fromResponse(answer)
            .location(childLocation(uriInfo, name.apply(done.result())))
            .build()
        : answer;
  }

  /** Returns 200 with the state and its ETag. */
  public Response.ResponseBuilder ok(T state) {
    return Response.ok(body.apply(state)).tag(new EntityTag(tag.apply(state)));
  }

  private ProblemException changed(T now) {
    return new ProblemException(
        Problem.of(
                ProblemType.CHANGED,
                "The resource has changed since you read it. Nothing was recorded. Check"
                    + " its latest state in “current”, then try again with the new ETag.")
            .withCurrent(body.apply(now)),
        Map.of(HttpHeaders.ETAG, "\"" + tag.apply(now) + "\""));
  }

  private static ProblemException keyReused() {
    return new ProblemException(
        Problem.of(
            ProblemType.KEY_REUSED,
            "This key was already used for a different request. Nothing was recorded. Use"
                + " a new key for each new request."));
  }
}

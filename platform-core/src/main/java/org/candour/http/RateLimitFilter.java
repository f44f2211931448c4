package org.candour.http;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import java.security.Principal;
import java.time.Duration;
import java.util.Optional;
import org.candour.application.common.store.DatabaseBudget;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rate limits and the bulkhead. Pages and the REST API each have their own 429
 * response.
 */
public abstract class RateLimitFilter implements ContainerRequestFilter, ContainerResponseFilter {
  private static final int NOT_FOUND = 404;
  private static final Duration RETRY_WHEN_BUSY = Duration.ofSeconds(9);

  @Context @Nullable ResourceInfo resource;
  @Context @Nullable HttpServletRequest sent;
  @Inject RateLimiter limiter;
  @Inject BulkheadSlot slot;
  @Inject RejectionLog rejections;

  @Override
  public void filter(ContainerRequestContext request) {
    HttpServletRequest from = sent;
    if (from != null) {
      rateLimitAnnotation()
          .flatMap(rateLimited -> limiter.wait(rateLimited.value(), from))
          .ifPresent(this::refuse);
      Principal user = from.getUserPrincipal();
      if (user != null && isHeavy() && !slot.acquireHeavy(request, user)) {
        refuse(RETRY_WHEN_BUSY);
      }
      if (isHeavy()) {
        DatabaseBudget.allowHeavy();
      }
    }
  }

  private boolean isHeavy() {
    return rateLimitAnnotation().filter(annotation -> annotation.value().isHeavy()).isPresent()
        || Optional.ofNullable(resource)
            .map(ResourceInfo::getResourceMethod)
            .filter(method -> method.isAnnotationPresent(Heavy.class))
            .isPresent();
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    HttpServletRequest from = sent;
    if (response.getStatus() == NOT_FOUND && from != null) {
      rateLimitAnnotation().ifPresent(rateLimited -> limiter.refund(rateLimited.value(), from));
    }
  }

  private Optional<RateLimited> rateLimitAnnotation() {
    return Optional.ofNullable(resource)
        .map(ResourceInfo::getResourceMethod)
        .map(method -> method.getAnnotation(RateLimited.class));
  }

  private void refuse(Duration wait) {
    rejections.recordRejection(Rejection.FLOOD);
    throw refusal(wait.toSeconds() + 1);
  }

  /** Creates the rejection, which tells the client how many seconds to wait. */
  protected abstract RuntimeException refusal(long seconds);
}

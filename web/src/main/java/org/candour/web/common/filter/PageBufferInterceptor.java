package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.eclipse.krazo.engine.Viewable;

/**
 * Writes a rendered page to the response in one call. Krazo would pass each byte separately through
 * every stream below it.
 */
@Provider
@Priority(Priorities.USER)
public class PageBufferInterceptor implements WriterInterceptor {
  private static final int INITIAL_SIZE = 32 * 1024;

  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    if (!(context.getEntity() instanceof Viewable)) {
      context.proceed();
      return;
    }
    OutputStream response = context.getOutputStream();
    ByteArrayOutputStream page = new ByteArrayOutputStream(INITIAL_SIZE);
    context.setOutputStream(page);
    try {
      context.proceed();
    } finally {
      context.setOutputStream(response);
    }
    page.writeTo(response);
  }
}

package org.candour.web.common.savedforms;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A page as the user would get it now, rendered within another of their requests. */
record CurrentPage(int status, String html) {
  /**
   * Renders the page at the request's own path, or the one page that it redirects to.
   *
   * @param afterEach discards the state that each inner request leaves behind
   */
  static CurrentPage render(
      HttpServletRequest request, HttpServletResponse response, String query, Runnable afterEach)
      throws IOException, ServletException {
    Capture page = get(request, response, URI.create(request.getRequestURI() + "?" + query));
    afterEach.run();
    if (page.location.startsWith("/p/")) {
      page = get(request, response, URI.create(page.location));
      afterEach.run();
    }
    return new CurrentPage(page.status, page.body.toString(StandardCharsets.UTF_8));
  }

  /** Whether this is the inner request, whose page must show the record and no draft. */
  static boolean isRendering(HttpServletRequest request) {
    return request.getAttribute(Get.class.getName()) != null;
  }

  private static Capture get(HttpServletRequest request, HttpServletResponse response, URI url)
      throws IOException, ServletException {
    Capture capture = new Capture(response);
    request.getRequestDispatcher("/p").include(new Get(request, url), capture);
    return capture;
  }

  /** The user's request as a GET of another URL, with attributes of its own. */
  private static final class Get extends HttpServletRequestWrapper {
    private final URI url;
    private final Map<String, Object> attributes = new HashMap<>();

    Get(HttpServletRequest request, URI url) {
      super(request);
      this.url = url;
      attributes.put(Get.class.getName(), url);
    }

    @Override
    public String getMethod() {
      return "GET";
    }

    @Override
    public String getRequestURI() {
      return url.getRawPath();
    }

    @Override
    @SuppressWarnings("JdkObsolete") // the Servlet API's type
    public StringBuffer getRequestURL() {
      StringBuffer whole = super.getRequestURL();
      return whole.replace(
          whole.length() - super.getRequestURI().length(), whole.length(), getRequestURI());
    }

    @Override
    public String getQueryString() {
      return url.getRawQuery();
    }

    @Override
    public @Nullable String getParameter(String name) {
      return null;
    }

    @Override
    public Enumeration<String> getHeaderNames() {
      return Collections.enumeration(
          Collections.list(super.getHeaderNames()).stream()
              .filter(name -> !name.toLowerCase(Locale.ROOT).startsWith("content-"))
              .toList());
    }

    @Override
    public ServletInputStream getInputStream() {
      return new BodyStream(InputStream.nullInputStream());
    }

    @Override
    public Object getAttribute(String name) {
      return attributes.containsKey(name) ? attributes.get(name) : super.getAttribute(name);
    }

    @Override
    public void setAttribute(String name, Object value) {
      attributes.put(name, value);
    }
  }

  /** Keeps a response from the client. */
  private static final class Capture extends HttpServletResponseWrapper {
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int status = SC_OK;
    private String location = "";

    Capture(HttpServletResponse response) {
      super(response);
    }

    @Override
    public void setStatus(int code) {
      status = code;
    }

    @Override
    public int getStatus() {
      return status;
    }

    @Override
    public void sendError(int code) {
      status = code;
    }

    @Override
    public void sendError(int code, String message) {
      status = code;
    }

    @Override
    public void setHeader(String name, String value) {
      addHeader(name, value);
    }

    @Override
    public void addHeader(String name, String value) {
      location = name.equalsIgnoreCase("Location") ? value : location;
    }

    @Override
    public void flushBuffer() {
      // nothing is sent
    }

    @Override
    public ServletOutputStream getOutputStream() {
      return new ServletOutputStream() {
        @Override
        public void write(int value) {
          body.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
          body.write(bytes, offset, length);
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
          throw new IllegalStateException("Pages are written synchronously");
        }
      };
    }
  }
}

package org.candour.web.common.filter;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.util.TypeLiteral;
import java.lang.annotation.Annotation;
import java.util.Iterator;

/**
 * The server's CDI container with one bean manager. The server would take a stack trace on each
 * call to find the caller's.
 */
final class ApplicationCdi extends CDI<Object> {
  private final CDI<Object> server = CDI.current();
  private final BeanManager beans = server.getBeanManager();

  @Override
  public BeanManager getBeanManager() {
    return beans;
  }

  @Override
  public Object get() {
    return server.get();
  }

  @Override
  public Iterator<Object> iterator() {
    return server.iterator();
  }

  @Override
  public Instance<Object> select(Annotation... qualifiers) {
    return server.select(qualifiers);
  }

  @Override
  public <U> Instance<U> select(Class<U> type, Annotation... qualifiers) {
    return server.select(type, qualifiers);
  }

  @Override
  public <U> Instance<U> select(TypeLiteral<U> type, Annotation... qualifiers) {
    return server.select(type, qualifiers);
  }

  @Override
  public boolean isUnsatisfied() {
    return server.isUnsatisfied();
  }

  @Override
  public boolean isAmbiguous() {
    return server.isAmbiguous();
  }

  @Override
  public void destroy(Object instance) {
    server.destroy(instance);
  }

  @Override
  public Handle<Object> getHandle() {
    return server.getHandle();
  }

  @Override
  public Iterable<? extends Handle<Object>> handles() {
    return server.handles();
  }
}

<project><dependencies><dependency><artifactId>shared</artifactId></dependency></dependencies></project>

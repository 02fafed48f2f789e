<project><modules><module>till</module><module>shared</module></modules></project>
